import { addUser } from "../../dpkg/accounts";
import { memcachedEffects } from "../../dpkg/effects/memcached";
import { installPackages } from "../../dpkg/install";
import { dropPackages } from "../../dpkg/remove";
import { finish } from "../common";
import { fromDebian, type PlanRecipe } from "../recipe";

export const memcached: PlanRecipe = ({ version }) => ({
    code: import.meta.filename,
    description: fromDebian("memcached from Debian 13 (trixie) for linux/amd64, set up as containers expect it"),
    copy: { "docker-entrypoint.sh": "/usr/local/bin/" },
    env: { MEMCACHED_VERSION: version! },
    user: "memcache",
    ports: [11211],
    entrypoint: ["docker-entrypoint.sh"],
    cmd: ["memcached"],
    async run({ root, debs }) {
        // the number that settings made for containers count on
        addUser(root, "memcache", { system: true, id: 11211, shell: "/bin/false", comment: "Memcached" });
        installPackages(root, await debs(), memcachedEffects);
        // for the scripts beside it, which are for a service of the host
        dropPackages(root, [
            "perl",
            "perl-modules-5.40",
            "libperl5.40",
            "libgdbm6t64",
            "libgdbm-compat4t64",
            "adduser",
            "lsb-base",
        ]);
        root.remove("/usr/share/memcached", "/etc/memcached.conf", "/etc/default/memcached");
        root.remove("/usr/lib/systemd", "/usr/share/perl5");
        finish(root);
    },
});
