import { natsEffects } from "../../dpkg/effects/nats";
import { installPackages } from "../../dpkg/install";
import { dropPackages } from "../../dpkg/remove";
import { finish } from "../common";
import { fromDebian, type PlanRecipe } from "../recipe";

export const nats: PlanRecipe = ({ version }) => ({
    code: import.meta.filename,
    description: fromDebian(
        "the message broker NATS from Debian 13 (trixie) for linux/amd64, set up as containers expect it",
    ),
    copy: { "nats-server.conf": "/etc/nats/", "docker-entrypoint.sh": "/usr/local/bin/" },
    env: { NATS_SERVER: version! },
    ports: [4222, 6222, 8222],
    entrypoint: ["docker-entrypoint.sh"],
    cmd: ["nats-server", "--config", "/etc/nats/nats-server.conf"],
    async run({ root, debs }) {
        installPackages(root, await debs(), natsEffects);
        dropPackages(root, ["adduser"]);
        root.remove("/usr/lib/systemd", "/etc/nats-server.conf", "/var/lib/nats");
        finish(root);
    },
});
