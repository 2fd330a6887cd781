import { natsEffects } from "../dpkg/effects/nats";
import { installPackages } from "../dpkg/install";
import { dropPackages } from "../dpkg/remove";
import { finish } from "./common";
import type { PlanRecipe } from "./recipe";

export const nats: PlanRecipe = () => ({
    code: import.meta.filename,
    async run({ root, debs }) {
        installPackages(root, await debs(), natsEffects);
        dropPackages(root, ["adduser"]);
        root.remove("/usr/lib/systemd", "/etc/nats-server.conf", "/var/lib/nats");
        finish(root);
    },
});
