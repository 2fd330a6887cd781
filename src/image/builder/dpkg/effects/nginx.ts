import { groupId, idsOf } from "../accounts";
import { nothing, type Effects } from "../effect";

export const nginxEffects: Effects = {
    nginx: nothing,
    "nginx-common"(tree) {
        const gid = groupId(tree, "adm");
        tree.mkdir("/var/log/nginx", { gid, mode: 0o755 });
        for (const name of ["access", "error"])
            tree.write(`/var/log/nginx/${name}.log`, "", { uid: idsOf(tree, "www-data").uid, gid, mode: 0o640 });
        tree.symlink("/etc/nginx/sites-enabled/default", "/etc/nginx/sites-available/default");
        tree.copy("/usr/share/nginx/html/index.html", "/var/www/html/index.nginx-debian.html");
    },
    "libnginx-mod-stream": tree =>
        tree.symlink(
            "/etc/nginx/modules-enabled/50-mod-stream.conf",
            "/usr/share/nginx/modules-available/mod-stream.conf",
        ),
};
