import { networkToolsEffects } from "../../dpkg/effects/network-tools";
import { installPackages } from "../../dpkg/install";
import { dropPackages } from "../../dpkg/remove";
import { finish } from "../common";
import type { PlanRecipe } from "../recipe";

export const networkTools: PlanRecipe = () => ({
    code: import.meta.filename,
    description:
        "dig, ip, ss, tcpdump and other network tools from Debian 13 (trixie) for linux/amd64; a selection of Drydock's own",
    cmd: ["bash"],
    async run({ root, debs }) {
        installPackages(root, await debs(), networkToolsEffects);
        dropPackages(root, ["systemd-standalone-sysusers", "adduser"]);
        // above 10 MB, the layer would have to be preloaded on the VM's disk
        for (const name of ["arpd", "dcb", "devlink", "genl", "nstat", "rdma", "rtacct", "rtmon", "tipc", "vdpa"])
            root.remove(`/usr/bin/${name}`, `/usr/sbin/${name}`);
        root.remove("/usr/lib/x86_64-linux-gnu/libbrotlienc.*");
        finish(root);
    },
});
