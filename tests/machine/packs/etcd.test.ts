// @tests-packs etcd
import { describePack, served } from "./describe-pack";

describePack("etcd", {
    "etcd:3.5": {
        run: served("etcd:3.5", "docker exec server sh -c 'etcdctl put answer 42 && etcdctl get answer'"),
        prints: /^OK\nanswer\n42$/m,
    },
});
