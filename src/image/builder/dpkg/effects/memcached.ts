import { addUser } from "../accounts";
import type { Effects } from "../effect";

export const memcachedEffects: Effects = {
    memcached(tree) {
        addUser(tree, "memcache", { system: true, shell: "/bin/false", comment: "Memcached" });
        tree.copy("/usr/share/memcached/memcached.conf.default", "/etc/memcached.conf");
    },
};
