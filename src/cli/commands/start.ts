/** `npm start`: from a clone to an address. */
import type { Command } from "../command";
import { readSelection } from "../../authoring/selection";
import { aptCommands, installWhileServing } from "../../shared/node/debian-packages";
import { imageHostPackages } from "../../image/builder/stage-runner/host-packages";
import { Builder, withBuilder } from "../build/builder";
import type { InstallTools } from "../build/core-build";
import { backgroundPacks } from "../build/costs";
import { fixedImage } from "../build/fixed-image";
import { openServedImage } from "../build/served-image";
import { serveOptions, serveUntilInterrupted } from "./serve";

const installTools: InstallTools = async installing => {
    const missing = await imageHostPackages();
    if (missing.length === 0) return;
    installing();
    await installWhileServing(missing);
};

export const start: Command = {
    name: "start",
    summary: "serve the page, and build the VM image meanwhile",
    help: `npm run drydock -- start [serve options]

Builds the page, serves it and prints its address. Meanwhile it installs what is missing and builds the core of the VM image (once;
later starts reuse it). The lessons can be read at once, and the page starts the VM when its image is there. With --json, the
address is printed only then.

Then it builds what the served courses need, in the background and at low priority, Swarm and Kubernetes last. Other packs are built
when a student first pulls them. The clusters of Kafka, Cassandra, HDFS and Spark take long, so they are built only when a student
confirms that in the page, or with \`npm run drydock -- image prepare kafka\`. \`npm run drydock -- status\` says what is ready and
how long the rest takes. Before a class without a network, run \`npm run drydock -- image build --all\`.

Building needs x86-64 Linux and root. After \`npm run drydock -- image use FOLDER|URL\` it builds nothing, and serves that image on any
system.

In a checkout, \`npm start\` is short for it. It takes the options of \`serve\`; see \`npm run drydock -- serve --help\`.`,

    async run(argv) {
        const options = serveOptions(argv);
        // a misspelt folder is told before the long build
        const { own, others } = await readSelection(options.courses, options.publish.only);
        const builder = new Builder();
        if (await fixedImage()) return serveUntilInterrupted(options, () => openServedImage(builder));
        // these throw at once on a computer that cannot build, or cannot get the tools
        const missing = await imageHostPackages();
        if (missing.length > 0) aptCommands(missing);
        // a script takes the printed address for a server whose VM starts, and sandboxes are checked against the image
        if (options.json || options.sandboxes)
            await withBuilder((own, building) => own.image({ packs: [], anyBase: true }, building));
        const background = { packs: backgroundPacks([...others, ...own]), lessons: own };
        return serveUntilInterrupted(options, () => openServedImage(builder, installTools), background);
    },
};
