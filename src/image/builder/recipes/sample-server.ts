import { installPackages } from "../dpkg/install";
import { finish } from "./common";
import type { PlanRecipe } from "./recipe";

export const sampleServer: PlanRecipe = () => ({
    code: import.meta.filename,
    async run({ root, debs }) {
        // what the tutorials use inside their Pods
        installPackages(root, await debs());
        root.symlink("/agnhost", "usr/local/bin/sample-server");
        root.write(
            "/server.js",
            "// This image is a stand-in without Node.js. Its server is /usr/local/bin/sample-server.\n",
        );
        finish(root);
    },
});
