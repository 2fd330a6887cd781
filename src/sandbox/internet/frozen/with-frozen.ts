/** The sandbox's internet with frozen projects behind it. They answer as the mirror did when they were frozen. */
import { encodeText } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import type { Readable } from "../../../shared/state/store";
import { parseDigest } from "../hub/digest";
import type { Descriptor } from "../hub/manifest";
import type { Bundle, Internet } from "../internet";
import { attempt } from "../mirror/answers";
import { notMirrored, type Mirror, type MirroredPythonFile, type MirrorFile } from "../mirror/mirror";
import { mirrorPathOf } from "../mirror/paths";
import { withMirror } from "../mirror/with-mirror";
import { INSTALL_TYPE, nodeLab } from "../package-indexes/node-lab";
import { cannotBuild, waitingForIndexes } from "../packs/unbuilt";
import { untold } from "../request-events";
import { openParts, type FrozenCourse } from "./files";
import { freezeAgain, has32BitFiles } from "./lock";
import { isNpmList, isPythonList, joinNpmLists, joinPythonLists, type NpmList } from "./lists";

export interface FrozenOptions {
    /** Those that may answer now. Called for each request that a mirror could answer. */
    courses(): Promise<readonly FrozenCourse[]>;
    /** The catalogue's files. */
    bundle: Bundle;
    standIns?: Readable<boolean>;
    /** Gets what some clients would not show: a damaged or missing file, or an outdated project. */
    report(error: DrydockError): void;
}

/** Guests with one bundle share its parsed index. */
const catalogues = new WeakMap<Bundle, ReturnType<typeof nodeLab>>();

const noList = (): Response => new Response(null, { status: 404 });

/** A request for which nothing is frozen goes to `internet` untouched. */
export function withFrozen(internet: Internet, { courses, bundle, standIns, report }: FrozenOptions): Internet {
    // Not through `internet`: a frozen project must not wait for the pack npm, nor miss it on a site.
    const catalogue = catalogues.get(bundle) ?? nodeLab(waitingForIndexes(bundle, cannotBuild)).onError(noList);
    catalogues.set(bundle, catalogue);

    const copiesOf = async (path: string) =>
        (await courses()).flatMap(({ projects, files }) =>
            projects.flatMap(project =>
                Object.hasOwn(project.files, path) ? [{ files, project, parts: project.files[path]! }] : [],
            ),
        );

    const open = async (path: string, signal?: AbortSignal): Promise<MirrorFile> => {
        const copies = await copiesOf(path);
        const [first] = copies;
        if (!first) throw notMirrored("This course has no such frozen file.");
        const lists = <List>() =>
            Promise.all(
                copies.map(
                    async ({ files, parts }) =>
                        (await new Response((await openParts(files, parts, signal)).body).json()) as List,
                ),
            );
        if (isPythonList(path)) return jsonFile(joinPythonLists(await lists<MirroredPythonFile[]>()));
        if (first.project.architecture === undefined && /^images\/.+\/manifests\/[^/:]+$/.test(path)) {
            // From an index, the engine would choose the image for amd64, which such a project lacks.
            const [index] = await lists<{ manifests?: Descriptor[] }>();
            const entry = index?.manifests?.find(
                ({ platform }) => platform?.os === "linux" && platform.architecture === "386",
            );
            if (entry && parseDigest(entry.digest)) return open(path.replace(/[^/]+$/, entry.digest), signal);
        }
        if (!isNpmList(path)) return openParts(first.files, first.parts, signal);
        const name = path.slice("npm/".length, -"/index.json".length);
        const own = await catalogue.fetch(
            new Request(`http://node.lab/${name}`, { headers: { Accept: INSTALL_TYPE } }),
            { tell: untold, standIns: standIns?.state ?? false },
        );
        return jsonFile(
            joinNpmLists([...(await lists<NpmList>()), ...(own.ok ? [(await own.json()) as NpmList] : [])]),
        );
    };

    const mirror: Mirror = {
        open: (path, signal) =>
            open(path, signal).catch((thrown: unknown) => {
                if (thrown instanceof DrydockError && thrown.code.startsWith("frozen.")) report(thrown);
                throw thrown;
            }),
    };
    const frozen = withMirror(internet, mirror);
    const reported = new Set<string>();

    return async (request, tell = untold) => {
        const path = mirrorPathOf(request);
        const copies = path === undefined ? [] : await attempt(copiesOf(path));
        if (copies instanceof DrydockError) report(copies);
        if (copies instanceof DrydockError || copies.length === 0) return internet(request, tell);
        const { project } = copies[0]!;
        if (!reported.has(project.name)) {
            reported.add(project.name);
            if (has32BitFiles(project)) report(freezeAgain(project));
        }
        return frozen(request, told => tell(told.kind === "mirrored" ? { kind: "frozen" } : told));
    };
}

function jsonFile(value: unknown): MirrorFile {
    const blob = new Blob([encodeText(JSON.stringify(value))]);
    return { bytes: blob.size, body: blob.stream() as MirrorFile["body"] };
}
