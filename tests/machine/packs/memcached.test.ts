// @tests-packs memcached
import { describePack, served } from "./describe-pack";

describePack("memcached", {
    "memcached:1.6": {
        run: served(
            "memcached:1.6",
            "printf 'set k 0 0 2\\r\\n42\\r\\nget k\\r\\nquit\\r\\n' | docker exec -i server bash -c 'exec 3<>/dev/tcp/127.0.0.1/11211 && cat >&3 && cat <&3'",
        ),
        prints: /VALUE k 0 2\r\n42/,
    },
});
