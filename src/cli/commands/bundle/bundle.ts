/** `bundle add`, `bundle list`, `bundle remove`. */
import { mkdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { DrydockError, messageOf } from "../../../shared/errors";
import { projectFlags, projectHelp, type ProjectValues } from "./bundle-options";
import type { Command } from "../../command";
import { cacheFolder } from "../../../shared/node/cache";
import { requireCheckout } from "../../../shared/node/project";
import { usage } from "../../../shared/node/usage";
import { DOCKER_HUB, resolveImage } from "../../../image/builder/bundle/images";
import { ADDED_IMAGES, CORE } from "../../../image/builder/packs/list";
import {
    bundleKinds,
    bytesOf,
    readBundleLock,
    writeBundleLock,
    type BundleItem,
    type BundleKind,
    type BundleLock,
} from "../../../image/builder/pins/bundle-lock";
import { resolveDeb, resolveNpm, resolveWheel } from "../../../image/builder/bundle/packages";

const help = `npm run drydock -- bundle <add|list|remove>

Adds images and packages to the sandbox's internet, for lessons that need them. This needs a network; using the page afterwards does not.

  add image <name>...    container images for linux/amd64, named as students will pull them: mongo:8, ghcr.io/owner/name:1 (uses skopeo)
    --registry HOST      the registry to use (default: the one in the name, or docker.io; http://HOST without TLS)
  add wheel <name>...    Python packages with their dependencies: humanize, "django==5.2" (uses pip)
  add deb <name>...      Debian packages with their dependencies: jq (uses apt)
  add npm <name>...      JavaScript packages with their dependencies: lodash, express@4 (uses npm)
  list                   list the bundle, with sizes
  remove <kind> <name>...  remove items
    --json               print {"items": [{"kind", "name", "bytes"}], "before", "after"}, in bytes

Adding a name again pins its current version. The pins are in vm-images/bundle.lock.json: commit that file with your lessons, and
every build uses exactly the same content. \`npm run drydock -- image build\` downloads it. Sizes are those of the compressed files;
files that several items share count once.

${projectHelp}`;

type Options = ProjectValues & { registry: string };

export const bundle: Command = {
    name: "bundle",
    summary: "add images, packages or a whole project to the sandbox's internet",
    help,
    async run(argv) {
        const { options, words } = parse(argv);
        const [action, kind, ...names] = words;
        const listsProjects = action === "list" && kind === undefined && options.course !== undefined;
        if (listsProjects || (kind === "project" && (action === "add" || action === "remove"))) {
            const { addProject, listProjects, removeProjects } = await import("./bundle-project");
            if (listsProjects) await listProjects(options);
            else await (action === "add" ? addProject : removeProjects)(names, options);
            return 0;
        }
        const stray = Object.keys(projectFlags).find(flag => flag in options);
        if (stray !== undefined) throw usage("bundle", `--${stray} goes with "bundle add project" only`);
        if (action === "list" && kind === undefined) {
            const { items } = await readBundleLock();
            report(items, bytesOf(items), bytesOf(items), options, "list");
            return 0;
        }
        if (action !== "add" && action !== "remove")
            throw usage(
                "bundle",
                action === undefined || action === "list"
                    ? "say add, list or remove"
                    : `there is no "bundle ${action}"`,
            );
        if (!isKind(kind)) throw usage("bundle", `say what to ${action}: ${bundleKinds.join(", ")}, project`);
        if (names.length === 0) throw usage("bundle", `say which ${kind} to ${action}`);
        requireCheckout("Changing the bundle");
        const before = await readBundleLock();
        const [after, changed] =
            action === "add" ? await add(before, kind, names, options) : remove(before, kind, names);
        await writeBundleLock(after);
        report(changed, bytesOf(before.items), bytesOf(after.items), options, action);
        return 0;
    },
};

const isKind = (text: string | undefined): text is BundleKind =>
    (bundleKinds as readonly (string | undefined)[]).includes(text);

function parse(argv: string[]): { options: Options; words: string[] } {
    try {
        const { values, positionals } = parseArgs({
            args: argv,
            allowPositionals: true,
            options: {
                registry: { type: "string", default: DOCKER_HUB },
                json: { type: "boolean", default: false },
                ...projectFlags,
            },
        });
        return { options: values, words: positionals };
    } catch (thrown) {
        throw usage("bundle", messageOf(thrown).replace(/\.$/, ""));
    }
}

async function add(
    lock: BundleLock,
    kind: BundleKind,
    names: readonly string[],
    { registry }: Options,
): Promise<[BundleLock, BundleItem[]]> {
    const logs = join(cacheFolder(), "logs");
    await mkdir(logs, { recursive: true });
    const stop = new AbortController();
    const interrupt = () =>
        stop.abort(
            new DrydockError(
                "bundle.interrupted",
                "Interrupted. The bundle is unchanged.",
                "Run the same command again.",
            ),
        );
    process.once("SIGINT", interrupt);
    const log = join(logs, "bundle.log");
    await rm(log, { force: true });
    const context = { log, signal: stop.signal };
    const resolve = {
        image: (name: string) => resolveImage(name, registry, context),
        wheel: (name: string) => resolveWheel(name, context),
        deb: (name: string) => resolveDeb(name, context),
        npm: (name: string) => resolveNpm(name, context),
    }[kind];
    try {
        const added: BundleItem[] = [];
        for (const name of names) {
            console.error(`${kind} ${name} ...`);
            added.push(await resolve(name));
        }
        const kept = lock.items.filter(item => !added.some(one => one.kind === item.kind && one.name === item.name));
        return [{ format: 1, items: [...kept, ...added] }, added];
    } finally {
        process.off("SIGINT", interrupt);
    }
}

/** If a name is not in the bundle, throws "bundle.not-there" and removes nothing. */
function remove(lock: BundleLock, kind: BundleKind, names: readonly string[]): [BundleLock, BundleItem[]] {
    const removed = names.map(name => {
        const found = lock.items.find(
            item => item.kind === kind && (item.name === name || (kind === "image" && item.name === `${name}:latest`)),
        );
        if (!found)
            throw new DrydockError(
                "bundle.not-there",
                `The bundle has no ${kind} ${name}.`,
                "List what it has: npm run drydock -- bundle list",
            );
        return found;
    });
    return [{ format: 1, items: lock.items.filter(item => !removed.includes(item)) }, removed];
}

/** The pack that holds the items of each kind. */
const packOf: Record<BundleKind, string> = { image: ADDED_IMAGES, wheel: CORE, deb: "apt", npm: "npm" };

const size = (bytes: number): string =>
    bytes < 1e6 ? `${(bytes / 1e3).toFixed(1)} kB` : `${(bytes / 1e6).toFixed(1)} MB`;

function report(
    items: readonly BundleItem[],
    before: number,
    after: number,
    { json }: Options,
    action: "add" | "list" | "remove",
): void {
    const sized = items.map(item => ({ kind: item.kind, name: item.name, bytes: bytesOf([item]) }));
    if (json) return console.log(JSON.stringify({ items: sized, before, after }));
    const width = Math.max(0, ...sized.map(({ name }) => name.length));
    for (const { kind, name, bytes } of sized)
        console.log(`  ${kind.padEnd(5)} ${name.padEnd(width)} ${size(bytes).padStart(9)}`);
    if (action === "list")
        return console.log(
            items.length === 0
                ? "The bundle is empty: the image has only what it comes with."
                : `  ${size(after)} in all`,
        );
    console.log(
        `The bundle had ${size(before)} and now has ${size(after)}. Run \`npm run drydock -- image build ${packOf[items[0]!.kind]}\` to make an image with it. Students' checkpoints still resume.`,
    );
}
