import { registryEffects } from "../dpkg/effects/registry";
import { installPackages } from "../dpkg/install";
import { finish } from "./common";
import type { PlanRecipe } from "./recipe";

export const registry: PlanRecipe = () => ({
    code: import.meta.filename,
    async run({ root, debs }) {
        installPackages(root, await debs(), registryEffects);
        // Debian's settings demand a login; ours come with the image
        root.remove("/etc/docker/registry/*", "/var/lib/docker-registry", "/usr/lib/systemd");
        root.symlink("/usr/bin/registry", "docker-registry");
        finish(root);
    },
});
