import { addUser } from "../accounts";
import type { Effects } from "../effect";

export const etcdEffects: Effects = {
    "etcd-server"(tree) {
        const home = "/var/lib/etcd/";
        tree.mkdir(home, { ...addUser(tree, "etcd", { system: true, home }), mode: 0o700 });
    },
};
