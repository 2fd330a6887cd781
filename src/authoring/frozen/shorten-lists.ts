/**
 * Cuts recorded lists of versions down to what the project uses. A whole list would lead every other installation in the
 * course to a newest version whose file was never fetched.
 */
import maxSatisfying from "semver/ranges/max-satisfying";
import { isNpmList, isPythonList, NOT_FROZEN, type NpmList } from "../../sandbox/internet/frozen/lists";
import type { MirroredPythonFile } from "../../sandbox/internet/mirror/mirror";
import type { Recording } from "./recording";

const DEPENDENCIES = ["dependencies", "optionalDependencies", "peerDependencies", "devDependencies"];

/** `manifests`: the project's package.json files, parsed. */
export async function shortenLists(recording: Recording, manifests: readonly unknown[]): Promise<void> {
    const read = async <List>(path: string) => (await new Response((await recording.open(path)).body).json()) as List;
    const write = (path: string, list: unknown) => recording.put(path, [Buffer.from(JSON.stringify(list))]);
    const paths = [...recording.files.keys()];

    for (const path of paths.filter(isPythonList)) {
        const has = (name: string) => recording.files.has(path.replace(/index\.json$/, () => name));
        const files = (await read<MirroredPythonFile[]>(path))
            .filter(({ filename }) => has(filename))
            .map(file => (has(`${file.filename}.metadata`) ? file : { ...file, metadataSha256: undefined }));
        if (files.length > 0) await write(path, files);
        else recording.files.delete(path);
    }

    const lists = new Map<string, NpmList>();
    for (const path of paths.filter(isNpmList))
        lists.set(path.slice("npm/".length, -"/index.json".length), await read<NpmList>(path));
    const isFrozen = (name: string, version: string) => recording.files.has(`npm/${name}/${version}.tgz`);
    for (const [name, numbers] of resolvedVersions(lists, manifests, isFrozen)) {
        const { versions, "dist-tags": tags } = lists.get(name)!;
        const entry = (number: string) =>
            isFrozen(name, number) ? versions[number]! : { ...versions[number], deprecated: NOT_FROZEN };
        await write(`npm/${name}/index.json`, {
            name,
            "dist-tags": Object.fromEntries(Object.entries(tags).filter(([, number]) => numbers.includes(number))),
            versions: Object.fromEntries(numbers.map(number => [number, entry(number)])),
        } satisfies NpmList);
    }
}

/**
 * The installed versions, and one for each range that none of them satisfies: npm resolves the whole tree, also the
 * development dependencies under --omit=dev and the optional ones of other platforms.
 */
function resolvedVersions(
    lists: ReadonlyMap<string, NpmList>,
    manifests: readonly unknown[],
    isFrozen: (name: string, version: string) => boolean,
): Map<string, string[]> {
    const kept = new Map(
        [...lists].map(([name, { versions }]) => [name, Object.keys(versions).filter(one => isFrozen(name, one))]),
    );
    const queue = [
        ...manifests,
        ...[...kept].flatMap(([name, numbers]) => numbers.map(number => lists.get(name)!.versions[number])),
    ];
    // the loop also visits what it adds
    for (const manifest of queue)
        for (const [name, range] of rangesOf(manifest)) {
            const [list, numbers] = [lists.get(name), kept.get(name)];
            if (!list || !numbers) continue;
            const tags = new Map(Object.entries(list["dist-tags"]));
            const wanted = tags.get(range) ?? range;
            if (maxSatisfying(numbers, wanted) !== null) continue;
            const number =
                maxSatisfying([tags.get("latest") ?? ""], wanted) ?? maxSatisfying(Object.keys(list.versions), wanted);
            if (number === null || !list.versions[number]) continue;
            numbers.push(number);
            queue.push(list.versions[number]);
        }
    return kept;
}

/** By the package's real name: "npm:string-width@^4" is an alias. */
function rangesOf(manifest: unknown): [name: string, range: string][] {
    const fields = Object(manifest) as Record<string, unknown>;
    return DEPENDENCIES.flatMap(field => Object.entries(Object(fields[field]) as Record<string, unknown>)).map(
        ([name, range]) => {
            const [, real, ofReal = "*"] = /^npm:(@?[^@]+)(?:@(.+))?$/.exec(String(range)) ?? [];
            return real === undefined ? [name, String(range)] : [real, ofReal];
        },
    );
}
