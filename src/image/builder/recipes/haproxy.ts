import { addUser } from "../dpkg/accounts";
import { haproxyEffects } from "../dpkg/effects/haproxy";
import { installPackages } from "../dpkg/install";
import { finish } from "./common";
import type { PlanRecipe } from "./recipe";

export const haproxy: PlanRecipe = () => ({
    code: import.meta.filename,
    async run({ root, debs }) {
        // the number that settings made for containers count on
        const user = addUser(root, "haproxy", { system: true, id: 99, home: "/var/lib/haproxy" });
        installPackages(root, await debs(), haproxyEffects);
        // Debian's settings are for a service of the host; those of a container are mounted, or copied in by its Dockerfile
        root.remove("/etc/haproxy", "/usr/lib/systemd", "/etc/default/haproxy", "/etc/rsyslog.d");
        root.mkdir("/usr/local/etc/haproxy/errors");
        root.mkdir("/var/lib/haproxy", user);
        root.symlink("/usr/local/sbin/haproxy", "/usr/sbin/haproxy");
        finish(root);
    },
});
