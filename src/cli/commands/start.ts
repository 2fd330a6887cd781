/** `npm start`: from a clone to an address. */
import type { Command } from "../command";
import { readSelection } from "../../authoring/selection";
import { requireTools } from "../../image/builder/stage-runner/host-packages";
import { Builder, withBuilder } from "../build/builder";
import { backgroundPacks } from "../build/costs";
import { fixedImage } from "../build/fixed-image";
import { openServedImage } from "../build/served-image";
import { configuredSite, followSite } from "../build/site-image";
import { serveOptions, serveUntilInterrupted } from "./serve";

export const start: Command = {
    name: "start",
    summary: "serve the page, and build the VM image meanwhile",
    help: `npm run drydock -- start [serve options]

Builds the page, serves it and prints its address. Meanwhile it builds the core of the VM image (once; later starts reuse it), which
needs Go and Python with pip. The lessons can be read at once, and the page starts the VM when its image is there. With
--json, the address is printed only then.

Then it builds in the background, at low priority: the packs of the served courses; a compressed base with the layers of
their large images; the lessons' checkpoints, Swarm and Kubernetes. A pack that a student waits for goes
first. Other packs are built when a student first pulls them. The clusters
of Kafka, Cassandra, HDFS and Spark take long, so they are built only when a student confirms that in the page, or with
\`npm run drydock -- image prepare kafka\`. \`npm run drydock -- status\` says what is ready and how long the rest takes. Before a
class without a network, run \`npm run drydock -- image build --all\`.

When a command needs something from outside the catalogue, the page asks once whether to give the machine internet access through this
computer (docs/reference/internet.md). With --host for other computers, that takes --internet, or --mirror for images and packages only.

After \`npm run drydock -- image use FOLDER|URL\` it builds nothing, and needs neither Go nor pip.

  DRYDOCK_SITE     a published site whose image it takes in that way, and updates at each start; "none" builds the image here
                   (default: config.site in package.json)

In a checkout, \`npm start\` is short for it. It takes the options of \`serve\`; see \`npm run drydock -- serve --help\`.`,

    async run(argv) {
        const options = serveOptions(argv, { offersMirror: true });
        const site = configuredSite();
        if (site || (await fixedImage()))
            return serveUntilInterrupted(options, {
                first: site && (() => followSite(site)),
                open: () => openServedImage(new Builder()),
            });
        requireTools();
        return serveUntilInterrupted(options, {
            async open() {
                // a script takes the printed address for a server whose VM starts, and sandboxes are checked against the image
                if (options.json || options.sandboxes)
                    await withBuilder((own, { report }) =>
                        own.image({ packs: [], anyBase: true }, { report, background: true }),
                    );
                return openServedImage(new Builder(), { buildsCore: true });
            },
            // parsing the lessons takes seconds, for which neither the page nor the core waits
            async background() {
                const { own, others } = await readSelection(options.courses, options.publish.only);
                return { packs: backgroundPacks([...others, ...own]), lessons: own };
            },
        });
    },
};
