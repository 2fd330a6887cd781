/**
 * A folder of a public GitHub repository. Pages cannot read GitHub's archives, so the API lists the folder, usually in two
 * requests, and the files come from the host of raw files, which has a rate limit of its own.
 */
import * as v from "valibot";
import { decodeText } from "../../shared/bytes/bytes";
import { DrydockError } from "../../shared/errors";
import { msg, type Translatable } from "../../shared/i18n/message";
import { select, type Incoming } from "../workspace/transfer/incoming";
import { TOTAL_LIMIT } from "../workspace/workspace";
import { download, downloadFile, failedWith, type Network } from "./download";
import { readSelection, type LinkFiles } from "./link-files";
import { rawUrl, type GitHubSource } from "./source";

/** Bytes. GitHub truncates a tree at 7 MB. */
const RESPONSE_LIMIT = 20 << 20;

/** Each part of a branch's name costs a request to rule out. */
const REF_PARTS = 4;

const COMMIT = /^[0-9a-f]{40}$/;
const MODE = { executable: "100755", link: "120000" };

const treeSchema = v.object({
    truncated: v.boolean(),
    tree: v.array(
        v.object({
            path: v.string(),
            mode: v.string(),
            type: v.string(),
            sha: v.pipe(v.string(), v.regex(COMMIT)),
            size: v.optional(v.pipe(v.number(), v.minValue(0)), 0),
        }),
    ),
});

type Tree = v.InferOutput<typeof treeSchema>;

/** undefined: GitHub has no such thing. */
type Api = (path: string, accept: string) => Promise<string | undefined>;

/** Rejects with "link.missing" and "link.rate-limited", and as `download` and `select` do. */
export async function readGitHubFolder(network: Network, { repository, refAndPath }: GitHubSource): Promise<LinkFiles> {
    const api = apiOf(network, repository);
    // the commit is fixed first, so that a push meanwhile cannot mix two versions
    const { commit, folder } = await resolve(api, refAndPath);
    const entries = (await list(api, commit, folder)).map(({ path, type, mode, size }): Incoming => {
        if (type === "tree") return { kind: "folder", path };
        if (type !== "blob" || mode === MODE.link) return { kind: "link", path };
        const read = () =>
            downloadFile(network, rawUrl(repository, [commit, ...folder, ...path.split("/")]), TOTAL_LIMIT);
        return { kind: "file", path, size, executable: mode === MODE.executable, read };
    });
    return readSelection(await select(entries, msg("The folder on GitHub")));
}

const apiOf =
    (network: Network, repository: string): Api =>
    async (path, accept) => {
        const url = `https://api.github.com/repos/${repository}/${path}`;
        const response = await download(network, url, RESPONSE_LIMIT, accept);
        const { status, bytes } = response;
        if (status === 200) return decodeText(bytes);
        // 409: the repository is empty. 422: it has no such commit
        if ([404, 409, 422].includes(status)) return undefined;
        throw failedWith(response, url);
    };

/** An address does not say where a branch's name ends. Git allows no branch "a/b" beside "a", so the first match is it. */
async function resolve(api: Api, refAndPath: readonly string[]): Promise<{ commit: string; folder: string[] }> {
    const parts = refAndPath.length > 0 ? refAndPath : ["HEAD"];
    for (let length = 1; length <= Math.min(parts.length, REF_PARTS); length++) {
        const ref = parts.slice(0, length).map(encodeURIComponent).join("/");
        const commit = COMMIT.test(ref) ? ref : (await api(`commits/${ref}`, "application/vnd.github.sha"))?.trim();
        if (commit === undefined) continue;
        if (!COMMIT.test(commit)) throw unexpected();
        return { commit, folder: parts.slice(length) };
    }
    throw missing(msg("GitHub has no public repository with this name and branch."));
}

/** Everything below `folder`, with paths relative to it. */
async function list(api: Api, commit: string, folder: readonly string[]): Promise<Tree["tree"]> {
    const noFolder = () => missing(msg("The repository has no such folder."));
    const whole = await treeOf(api, `${commit}?recursive=1`);
    if (!whole.truncated) {
        const prefix = folder.map(name => `${name}/`).join("");
        const below = whole.tree.filter(({ path }) => path.startsWith(prefix));
        if (below.length === 0) throw noFolder();
        return below.map(entry => ({ ...entry, path: entry.path.slice(prefix.length) }));
    }
    let sha = commit;
    for (const name of folder) {
        const found = (await treeOf(api, sha)).tree.find(({ path, type }) => path === name && type === "tree");
        if (!found) throw noFolder();
        sha = found.sha;
    }
    const part = folder.length > 0 ? await treeOf(api, `${sha}?recursive=1`) : whole;
    if (part.truncated)
        throw new DrydockError(
            "link.too-large",
            msg("The folder on GitHub has too many files."),
            msg("Link to a smaller folder."),
        );
    return part.tree;
}

async function treeOf(api: Api, name: string): Promise<Tree> {
    const text = await api(`git/trees/${name}`, "application/vnd.github+json");
    if (text === undefined) throw missing(msg("GitHub has no public repository with this name and commit."));
    const tree = v.safeParse(v.pipe(v.string(), v.parseJson(), treeSchema), text);
    if (!tree.success) throw unexpected();
    return tree.output;
}

const missing = (message: Translatable): DrydockError =>
    new DrydockError("link.missing", message, msg("Check the address. Private repositories cannot be opened."));

const unexpected = (): DrydockError =>
    new DrydockError("link.unreachable", msg("GitHub's response could not be read."), msg("Try again later."));
