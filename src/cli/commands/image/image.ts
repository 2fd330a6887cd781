/** `image build`, `image packs`, `image prepare`, `image sandbox`, `image use`, `image lock`, `image prune`, `image packages`. */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { parseArgs } from "node:util";
import type { Command } from "../../command";
import { usage } from "../../../shared/node/usage";
import { cacheFolder } from "../../../shared/node/cache";
import { currentImage, type BuiltImage } from "../../../image/store/current-image";
import { requireCheckout } from "../../../shared/node/project";
import { imageHostPackages } from "../../../image/builder/stage-runner/host-packages";
import { packNamed, packs } from "../../../image/builder/packs/list";
import { writeLock } from "../../../image/builder/pins/write-lock";
import { createReporter, megabytes } from "../../../image/builder/stage-runner/reporter";
import { LARGE_KINDS } from "../../../course/format/cluster-setup/registry";
import { withBuilder } from "../../build/builder";
import { prepareCommand } from "./image-prepare";
import { useImage } from "./image-use";
import { pruneCommand } from "./prune";
import { sandboxCommand } from "./image-sandbox";

export const image: Command = {
    name: "image",
    summary: "build the VM image and its packs, or take one from a site; clean up old builds",
    help: `npm run drydock -- image <build|packs|prepare|sandbox|use|lock|prune|packages>

  build [PACK…]  build what is missing and make it the current image: all container images and packages, or the core and the
                 named packs ("core" alone is the least)
    --all        everything: the lessons' prebuilt checkpoints too
    --force      build every stage again
    --locked     use the pinned versions or fail; without it, the build replaces versions that Debian's mirror no longer has
    --json       print {id, folder} at the end
  packs          list the packs, and which of them the current image has
  prepare        prebuild lesson checkpoints for the current image; \`start\` does it too, except for the data systems
  prepare KIND…  build these clusters' packs and checkpoints, also beside a running server, and first say how long that takes:
                 ${LARGE_KINDS.join(", ")}
  sandbox        build the OCI images for --sandboxes from the current image: the sandbox's and the server's (docs/guides/sandboxes.md)
    --no-server  only the sandbox's
    --force      build them again, with Debian's current engine
    --json       print {sandbox, server}, each with {ref, file}
  use FOLDER|URL take the image of a published or served site instead of building one, which needs neither Go nor pip. Verifies
                 every file, resumes if it was interrupted, and changes nothing if it fails. The image has the site's packs.
                 \`start\` uses it from then on, until you run \`image build\`
  use ID         use an image that is in the cache already, such as one copied from another computer
  lock           pin the package versions that the mirrors have today, in vm-images/image.lock.json
    --keep       keep the pins of the core's wheels and of npm packages, so that adding a package rebuilds only its pack
  prune          remove old builds. Students' checkpoints on a removed base no longer resume, so on a terminal it asks first
    --keep N     how many bases, and outputs of each stage, to keep (default 3)
    --dry-run    only say what would go, and what that costs
    --yes        do not ask
  packages       list the Debian packages that this computer lacks to build everything

The cache is at ${cacheFolder()} (DRYDOCK_CACHE, XDG_CACHE_HOME).`,

    async run([action, ...rest]) {
        switch (action) {
            case "build":
                return build(rest);
            case "packs":
                console.log(listPacks(await currentImage()));
                return 0;
            case "prepare":
                return prepareCommand(rest);
            case "sandbox":
                return sandboxCommand(rest);
            case "use":
                return useImage(rest);
            case "lock":
                return lock(rest);
            case "prune":
                return pruneCommand(rest);
            case "packages":
                for (const name of await imageHostPackages()) console.log(name);
                return 0;
            default:
                throw usage(
                    "image",
                    action === undefined
                        ? "choose build, packs, prepare, sandbox, use, lock, prune or packages"
                        : `there is no "image ${action}"`,
                );
        }
    },
};

async function build(argv: string[]): Promise<number> {
    const { values, positionals } = parseArgs({
        args: argv,
        allowPositionals: true,
        options: {
            all: { type: "boolean", default: false },
            force: { type: "boolean", default: false },
            locked: { type: "boolean", default: false },
            json: { type: "boolean", default: false },
        },
    });
    if (values.all && positionals.length > 0) throw usage("image", "--all builds every pack, so name none");
    const wanted = positionals.length > 0 ? positionals.map(packNamed) : packs;
    const request = { packs: wanted.map(({ name }) => name), force: values.force, locked: values.locked };
    const built = await withBuilder(async (builder, building) => {
        const built = await builder.image(request, building);
        if (!values.all) return built;
        await builder.checkpoints("all", building);
        return currentImage(); // with the bare base it is another
    });
    console.log(values.json ? JSON.stringify({ id: built.id, folder: built.folder }) : describe(built));
    return 0;
}

function listPacks({ manifest }: BuiltImage): string {
    const rows = packs.map(({ name, summary }) => {
        const built = manifest.packs?.find(pack => pack.name === name);
        const state = built ? megabytes(built.bytes) : manifest.packs ? "not built" : "built";
        return `  ${name.padEnd(13)} ${state.padStart(9)}  ${summary}`;
    });
    return rows.join("\n");
}

function describe({ id, folder, manifest }: BuiltImage): string {
    return `VM image ${id}: snapshot ${megabytes(manifest.snapshot.file.bytes)}, kernel ${megabytes(manifest.kernel.bytes)}, containers ${manifest.preloaded.map(entry => entry.ref).join(", ")}\n${folder}`;
}

async function lock(argv: string[]): Promise<number> {
    const { values } = parseArgs({ args: argv, options: { keep: { type: "boolean", default: false } } });
    requireCheckout("Changing the lock file");
    await mkdir(join(cacheFolder(), "logs"), { recursive: true });
    const report = createReporter(process.stderr);
    const stage = report.begin("lock");
    try {
        const changes = await writeLock(
            {
                log: join(cacheFolder(), "logs/lock.log"),
                progress: text => stage.progress(text),
            },
            values.keep,
        );
        stage.done("built");
        console.log(changes.length === 0 ? "Nothing changed." : changes.join("\n"));
        return 0;
    } catch (thrown) {
        stage.failed();
        throw thrown;
    } finally {
        report.end();
    }
}
