import { installPackages } from "../../dpkg/install";
import { finish } from "../common";
import type { PlanRecipe } from "../recipe";

export const sampleServer: PlanRecipe = () => ({
    code: import.meta.filename,
    description:
        "A small web server of Drydock's own, which stands in for the sample images of the Kubernetes tutorials",
    copy: { "sample-server": "/usr/local/bin/" },
    ports: [8080],
    entrypoint: ["sample-server"],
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
