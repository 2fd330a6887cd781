import { embeddedText } from "../../../shared/text/embedded-text";
import type { Scene } from "../setup";
import type { ClusterSetup } from "./definition";
import { expand } from "./scripts";

const PATH = "/usr/local/lib/adapt-to-sandbox";

const adapt = embeddedText(new URL("./adapt-to-sandbox.sh", import.meta.url));

/** Starts the cluster in the VM or on a sandbox. A prebuilt checkpoint holds only `scene`. */
export const liveScene = ({ scene, onSandbox = "" }: ClusterSetup): Scene => ({
    ...scene,
    files: [
        ...scene.files,
        { path: PATH, content: expand(adapt + onSandbox, { FILES: scene.files.map(({ path }) => path).join(" ") }) },
    ],
    run: [`bash ${PATH}`, ...scene.run],
});
