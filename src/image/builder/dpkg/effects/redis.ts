import { addUser, groupId, idsOf } from "../accounts";
import { DATABASE } from "../database";
import type { Effects } from "../effect";

export const redisEffects: Effects = {
    "redis-tools"(tree) {
        const ids = addUser(tree, "redis", { system: true, home: "/var/lib/redis" });
        tree.mkdir("/var/log/redis", { ...ids, gid: groupId(tree, "adm"), mode: 0o2750 });
        tree.mkdir("/var/lib/redis", { ...ids, mode: 0o750 });
        tree.mkdir("/etc/redis", { ...ids, mode: 0o2770 });
    },
    "redis-server"(tree) {
        const { uid, gid } = idsOf(tree, "redis");
        tree.chown("/etc/redis/redis.conf", uid, gid);
        tree.chmod("/etc/redis/redis.conf", 0o640);
        tree.append(`${DATABASE}/statoverride`, "redis redis 640 /etc/redis/redis.conf\n");
    },
};
