import { addToGroup, addUser } from "../accounts";
import type { Effects } from "../effect";
import { enableUnit } from "../services";

export const caddyEffects: Effects = {
    caddy(tree) {
        const home = "/var/lib/caddy";
        // useradd, unlike adduser, numbers the system's accounts from the top
        const ids = addUser(tree, "caddy", { system: true, id: 999, home, comment: "Caddy web server" });
        addToGroup(tree, "caddy", "www-data");
        tree.copy("/etc/skel", home);
        tree.chown(home, ids.uid, ids.gid, { recursive: true });
        tree.chmod(home, 0o700);
        tree.mkdir("/var/log/caddy", ids);
        enableUnit(tree, "caddy.service");
    },
};
