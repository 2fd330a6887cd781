import { caddyEffects } from "../dpkg/effects/caddy";
import { installPackages } from "../dpkg/install";
import { dropPackages } from "../dpkg/remove";
import { finish } from "./common";
import type { PlanRecipe } from "./recipe";

export const caddy: PlanRecipe = () => ({
    code: import.meta.filename,
    async run({ root, debs }) {
        installPackages(root, await debs(), caddyEffects);
        dropPackages(root, ["libnss3-tools", "libnss3", "libnspr4"]);
        for (const folder of ["/config/caddy", "/data/caddy"]) root.mkdir(folder);
        finish(root);
    },
});
