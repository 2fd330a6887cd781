/** Adds to the slim node image the tools that Dockerfiles expect of the full one. */
import { trustOnlySandbox } from "../../dpkg/authorities";
import { readStatus } from "../../dpkg/database";
import { pythonEffects } from "../../dpkg/effects/python";
import { installWithout } from "../../dpkg/remove";
import { finish } from "../common";
import { fromDebian, type PlanRecipe } from "../recipe";

export const LEFT_OUT = ["git-man", "node-corepack"];

export const nodeFull: PlanRecipe = () => ({
    code: import.meta.filename,
    description: fromDebian("Node.js with git, Python and common tools from Debian 13 (trixie) for linux/amd64"),
    async run({ root, debs }) {
        const installed = readStatus(root);
        const added = (await debs()).filter(({ name }) => !installed.has(name));
        installWithout(root, added, LEFT_OUT, pythonEffects);
        trustOnlySandbox(root);
        // as in the full python image: apt would take debian.lab's repacked packages for upgrades
        root.write("/etc/apt/preferences.d/keep-installed", "Package: *\nPin: origin debian.lab\nPin-Priority: 99\n");
        finish(root);
    },
});
