/** Adds layers to a running engine's store. Each is a file system in a file, mounted where its files belong. */
import type { Agent } from "../../machine/agent/agent";
import {
    blobRecordOf,
    describeLayer,
    ENGINE_HOME,
    FINDS_NEW_LAYERS,
    LAYER_FOLDERS,
    lowerOf,
    recordFolderOf,
    type NewLayer,
    type StoredLayer,
} from "../../machine/docker/layer-store";

/** Has a folder for each layer until all of an image's are whole. */
const WORK = `${ENGINE_HOME}/tmp/unpacking`;

export const imageFileOf = (cacheId: string): string => `${WORK}/${cacheId}/layer.erofs`;

export async function runScript(agent: Agent, script: string, words: readonly string[] = []): Promise<string> {
    const { code, stdout, stderr } = await agent.exec(["sh", "-ec", script, "sh", ...words]);
    if (code !== 0) throw new Error(stderr.trim() || `a script exited with status ${code}`);
    return stdout;
}

/** A request does not say which of several engines made it, and Kubernetes makes hard links to the layers' files. */
const READ_LAYERS = `[ -e ${FINDS_NEW_LAYERS} ] && [ ! -e /opt/kubernetes ] && [ "$(pidof dockerd | wc -w)" = 1 ] || { echo unable; exit; }
cd ${LAYER_FOLDERS}
for record; do
    id= link= lower=
    { read -r id <"$record/cache-id" || :; read -r link <"$id/link" || :; read -r lower <"$id/lower" || :; } 2>/dev/null
    echo "$id $link $lower"
done`;

const REMOVE_LAYER = `cd ${LAYER_FOLDERS}
[ -e "$2/layer.erofs" ] || exit 0
rm -r "$1"
umount "$2/diff"
rm -r "$2" "l/$3"`;

/**
 * The layers of a chain that the engine has, from the lowest. undefined if it would not find new ones. A layer that it
 * never claimed can outlive the one below, and is removed here.
 */
export async function storedLayers(agent: Agent, chainIds: readonly string[]): Promise<StoredLayer[] | undefined> {
    // from the top, since the engine adds them from the bottom meanwhile
    const printed = await runScript(agent, READ_LAYERS, chainIds.map(recordFolderOf).toReversed());
    if (printed === "unable\n") return undefined;
    const stored: StoredLayer[] = [];
    for (const [index, line] of printed.split("\n").slice(0, -1).toReversed().entries()) {
        const [[cacheId, link = "", lower], chainId, below] = [line.split(" "), chainIds[index]!, stored.at(-1)];
        if (!cacheId) continue;
        if (stored.length === index && lower === lowerOf(below))
            stored.push({ chainId, cacheId, links: [link, ...(below?.links ?? [])] });
        else await runScript(agent, REMOVE_LAYER, [recordFolderOf(chainId), cacheId, link]);
    }
    return stored;
}

/** Removes what an interrupted pull has left, and makes a folder for each new layer. */
export async function resetWork(agent: Agent, cacheIds: readonly string[]): Promise<void> {
    await runScript(agent, `rm -rf ${WORK}; for id; do mkdir -p "${WORK}/$id/diff"; done`, cacheIds);
}

/** The record comes last: from then on, the engine finds the layer. start-dockerd has the same mount. */
const ADD_LAYER = `cd ${LAYER_FOLDERS}
[ -z "$4" ] || touch "$4/committed"
mv "${WORK}/$2" .
if ! { mount -t erofs -o ro,directio "$PWD/$2/layer.erofs" "$2/diff" && ln -s "../$2/diff" "l/$3" && mv -T "$2/record" "$1"; }; then
    umount -q "$2/diff" || :
    rm -rf "$2" "l/$3"
    exit 1
fi`;

/** `digest`: of its blob. Rejects if the layer below is gone, or if the engine has added this one itself. */
export async function addLayer(
    agent: Agent,
    layer: NewLayer & { digest: string },
    below: StoredLayer | undefined,
): Promise<StoredLayer> {
    const { folder, record, ...stored } = describeLayer(layer, below);
    const { chainId, cacheId, links } = stored;
    const write = (path: string, files: typeof folder): Promise<void>[] =>
        Object.entries(files).map(([name, content]) => agent.files.write(`${WORK}/${path}/${name}`, content));
    await Promise.all([
        ...write(cacheId, folder),
        ...write(`${cacheId}/record`, record),
        agent.files.write(blobRecordOf(layer.digest), layer.diffId),
    ]);
    await runScript(agent, ADD_LAYER, [recordFolderOf(chainId), cacheId, links[0]!, below?.cacheId ?? ""]);
    return stored;
}
