import { addUser } from "../../dpkg/accounts";
import { redisEffects } from "../../dpkg/effects/redis";
import { installPackages } from "../../dpkg/install";
import { addGosu, finish } from "../common";
import { fromDebian, type PlanRecipe } from "../recipe";

export const redis: PlanRecipe = ({ version }) => ({
    code: import.meta.filename,
    description: fromDebian(
        "Redis from Debian 13 (trixie) for linux/amd64, without a password and open to its network as containers expect it",
    ),
    copy: { "docker-entrypoint.sh": "/usr/local/bin/", "redis-server": "/usr/local/bin/" },
    env: { REDIS_VERSION: version! },
    workdir: "/data",
    volumes: ["/data"],
    ports: [6379],
    entrypoint: ["docker-entrypoint.sh"],
    cmd: ["redis-server"],
    async run({ root, debs }) {
        // the number that volumes and settings made for containers count on
        const user = addUser(root, "redis", { system: true, id: 999, home: "/data", shell: "/bin/sh" });
        installPackages(root, await debs(), redisEffects);
        // one program under four names, which looks at the name it was called by
        for (const name of ["redis-check-aof", "redis-sentinel"]) root.symlink(`/usr/bin/${name}`, "redis-check-rdb");
        // where the official image has them; redis-server is copied
        for (const name of ["benchmark", "check-aof", "check-rdb", "cli", "sentinel"])
            root.symlink(`/usr/local/bin/redis-${name}`, `/usr/bin/redis-${name}`);
        // Debian's settings are for a service of the host: a daemon that listens to its own machine only
        root.remove("/etc/redis", "/usr/lib/systemd", "/var/log/redis", "/var/lib/redis");
        root.mkdir("/data", user);
        addGosu(root);
        finish(root);
    },
});
