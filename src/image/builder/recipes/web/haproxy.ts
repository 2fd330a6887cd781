import { addUser } from "../../dpkg/accounts";
import { haproxyEffects } from "../../dpkg/effects/haproxy";
import { installPackages } from "../../dpkg/install";
import { finish } from "../common";
import { fromDebian, type PlanRecipe } from "../recipe";

export const haproxy: PlanRecipe = ({ version }) => ({
    code: import.meta.filename,
    description: fromDebian("HAProxy from Debian 13 (trixie) for linux/amd64, set up as containers expect it"),
    copy: { "docker-entrypoint.sh": "/usr/local/bin/" },
    env: { HAPROXY_VERSION: version! },
    user: "haproxy",
    workdir: "/var/lib/haproxy",
    // lets connections end, then stops
    stopSignal: "SIGUSR1",
    entrypoint: ["docker-entrypoint.sh"],
    cmd: ["haproxy", "-f", "/usr/local/etc/haproxy/haproxy.cfg"],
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
