import { registryEffects } from "../../dpkg/effects/registry";
import { installPackages } from "../../dpkg/install";
import { finish } from "../common";
import { fromDebian, type PlanRecipe } from "../recipe";

export const registry: PlanRecipe = () => ({
    code: import.meta.filename,
    description: fromDebian(
        "The distribution project's registry from Debian 13 (trixie) for linux/amd64, without login",
    ),
    copy: { "config.yml": "/etc/docker/registry/config.yml", "entrypoint.sh": "/entrypoint.sh" },
    volumes: ["/var/lib/registry"],
    ports: [5000],
    entrypoint: ["/entrypoint.sh"],
    cmd: ["/etc/docker/registry/config.yml"],
    async run({ root, debs }) {
        installPackages(root, await debs(), registryEffects);
        // Debian's settings demand a login; ours come with the image
        root.remove("/etc/docker/registry/*", "/var/lib/docker-registry", "/usr/lib/systemd");
        root.symlink("/usr/bin/registry", "docker-registry");
        finish(root);
    },
});
