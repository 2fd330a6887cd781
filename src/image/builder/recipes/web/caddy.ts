import { caddyEffects } from "../../dpkg/effects/caddy";
import { installPackages } from "../../dpkg/install";
import { dropPackages } from "../../dpkg/remove";
import { finish } from "../common";
import { fromDebian, type PlanRecipe } from "../recipe";

export const caddy: PlanRecipe = ({ version }) => ({
    code: import.meta.filename,
    description: fromDebian("the web server Caddy from Debian 13 (trixie) for linux/amd64"),
    env: { CADDY_VERSION: version!, XDG_CONFIG_HOME: "/config", XDG_DATA_HOME: "/data" },
    workdir: "/srv",
    ports: [80, 443, "443/udp", 2019],
    cmd: ["caddy", "run", "--config", "/etc/caddy/Caddyfile", "--adapter", "caddyfile"],
    async run({ root, debs }) {
        installPackages(root, await debs(), caddyEffects);
        dropPackages(root, ["libnss3-tools", "libnss3", "libnspr4"]);
        for (const folder of ["/config/caddy", "/data/caddy"]) root.mkdir(folder);
        finish(root);
    },
});
