/** What python.lab offers: the core's packages, and those of the pack `pip` once it is built. */
import { limited } from "../../../shared/async/abort";
import { DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import { kept } from "../bundle-index";
import type { Bundle } from "../internet";
import { readUnbuilt, type UnbuiltPack } from "../packs/unbuilt";
import {
    PIP_FOLDER,
    projectOfFile,
    PYTHON_FOLDER,
    readOtherPlatforms,
    readPythonIndex,
    type PythonFile,
    type PythonIndex,
} from "./python-index";

/** Where python.lab has the files of the pack `pip`. A frozen project notes from this that it needs the pack. */
export const PIP_PATH = "/pip/";

/** Milliseconds. pip gives up after a minute, without a word about the pack. */
const PATIENCE = 10_000;

const stillBuilding = (): DrydockError =>
    new DrydockError(
        "pack.slow",
        msg("The server is still building the pack pip."),
        msg("Run the command again in a few minutes."),
    );

/** The pack is not built, or not among the downloads. The core's packages work without it. */
const isOutOfReach = (thrown: unknown): thrown is DrydockError =>
    thrown instanceof DrydockError && /^(pack|offline)\./.test(thrown.code);

/** An image of an earlier release has no pack `pip`. */
const withoutPack =
    <T>(nothing: T) =>
    (thrown: unknown): T => {
        if (thrown instanceof DrydockError && thrown.code === "internet.missing") return nothing;
        throw thrown;
    };

/** `path`: in the bundle. */
export type OfferedFile = PythonFile & { path: string; url: string };
export type OfferedPackages = ReadonlyMap<string, readonly OfferedFile[]>;

export interface PythonPackages {
    /** Never waits for a build. */
    now(): Promise<OfferedPackages>;
    /** Has the pack built if it holds this package. Resolves to the reason if that fails or takes long. */
    build(name: string): Promise<DrydockError | undefined>;
    /** Hashes by file name of what other computers install of this package. Empty until `now` has had the pack. */
    otherPlatforms(name: string): Promise<Record<string, string>>;
}

/** `bundle` builds a pack when its index is opened. */
export function pythonPackages(bundle: Bundle): PythonPackages {
    const core = kept(async () => withFiles(new Map(), await readPythonIndex(bundle), PYTHON_FOLDER, "/files/"));
    let complete = false;
    const all = kept(async () => {
        const more = await readPythonIndex(bundle, PIP_FOLDER).catch(withoutPack<PythonIndex>(new Map()));
        complete = true;
        return withFiles(await core(), more, PIP_FOLDER, PIP_PATH);
    });
    const unbuilt = async (): Promise<UnbuiltPack | undefined> =>
        complete ? undefined : (await readUnbuilt(bundle)).find(({ index }) => index === "pip");
    const elsewhere = kept(async () => Object.entries(await readOtherPlatforms(bundle).catch(withoutPack({}))));
    return {
        async otherPlatforms(name) {
            const files = complete ? await elsewhere() : [];
            return Object.fromEntries(files.filter(([filename]) => projectOfFile(filename) === name));
        },
        async now() {
            const own = await core();
            if (await unbuilt()) return own;
            return all().catch((thrown: unknown) => {
                if (isOutOfReach(thrown)) return own;
                throw thrown;
            });
        },
        async build(name) {
            try {
                const pack = await unbuilt();
                if (!pack) await all();
                else if (pack.packages?.includes(name))
                    await limited(all, { milliseconds: PATIENCE, late: stillBuilding });
                return undefined;
            } catch (thrown) {
                if (isOutOfReach(thrown)) return thrown;
                throw thrown;
            }
        },
    };
}

function withFiles(known: OfferedPackages, index: PythonIndex, folder: string, route: string): OfferedPackages {
    const joined = new Map(known);
    for (const [name, files] of index) {
        const offered = files.map(file => ({ ...file, path: folder + file.filename, url: route + file.filename }));
        joined.set(name, [...offered, ...(known.get(name) ?? [])]);
    }
    return joined;
}
