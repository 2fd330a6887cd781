/** What the `url` of a link names, and whether a page may ask for it. */
import { DrydockError } from "../../shared/errors";
import { msg, type Translatable } from "../../shared/i18n/message";
import { isPublicName } from "../../sandbox/internet/online";

export interface GitHubSource {
    kind: "github";
    /** To show. */
    url: URL;
    /** "owner/name". */
    repository: string;
    /** A branch, tag or commit and then a folder, split at the slashes. Empty: the whole default branch. */
    refAndPath: string[];
}

export type Source = GitHubSource | { kind: "zip" | "course"; url: URL };

/** Characters of an address, which the visitor must be able to read. */
const URL_LIMIT = 2_000;

/** `site`: the page's own address, against which a relative one is resolved. Throws "link.bad-source". */
export function sourceOf(address: string, site: URL): Source {
    const url = parsed(address.trim(), site);
    if (url.username || url.password) throw refused(msg("A link's source cannot have a user name or a password."));
    if (url.href.length > URL_LIMIT)
        throw refused(msg("A source's address can have {limit, number} characters.", { limit: URL_LIMIT }));
    if (!isAllowed(url, site)) throw notAllowed();
    return /^(www\.)?github\.com$/.test(url.host) ? onGitHub(url) : fileAt(url);
}

/** A link must not explore the visitor's own network. The protocol is compared because a blob: address has an origin too. */
export const isAllowed = (url: URL, site: URL): boolean =>
    (url.origin === site.origin && url.protocol === site.protocol) ||
    (url.protocol === "https:" && isPublicName(url.hostname));

export const notAllowed = (): DrydockError =>
    refused(msg("A link can download only from this site, or from a public host over https."));

function parsed(address: string, site: URL): URL {
    try {
        const url = new URL(address.replace(/^(?=(www\.)?github\.com\/)/i, "https://"), site);
        url.hash = "";
        return url;
    } catch (thrown) {
        throw refused(msg("The link's source is not a web address."), thrown);
    }
}

const fileAt = (url: URL): Source => ({ kind: /\.drydock$/i.test(url.pathname) ? "course" : "zip", url });

/** github.com itself lets no other page read it, so its addresses are translated for the API and the host of raw files. */
function onGitHub(url: URL): Source {
    const [owner = "", name = "", view, ...rest] = segments(url);
    const repository = `${owner}/${name.replace(/\.git$/, "")}`;
    if (/^[\w-]+\/(?!\.\.?$)[\w.-]+$/.test(repository)) {
        if (view === undefined || view === "tree") return { kind: "github", url, repository, refAndPath: rest };
        const path = rest.join("/");
        const archived = view === "archive" && /^(?:refs\/(?:heads|tags)\/)?(.+)\.zip$/.exec(path)?.[1];
        if (archived) return { kind: "github", url, repository, refAndPath: archived.split("/") };
        if ((view === "blob" || view === "raw") && /\.(zip|drydock)$/i.test(path))
            return fileAt(new URL(rawUrl(repository, rest)));
    }
    throw refused(
        msg(
            "This GitHub address is not a repository, a folder in one, or a zip or .drydock file in one. Browsers cannot read the files of a release.",
        ),
    );
}

export const rawUrl = (repository: string, refAndPath: readonly string[]): string =>
    `https://raw.githubusercontent.com/${repository}/${refAndPath.map(encodeURIComponent).join("/")}`;

function segments({ pathname }: URL): string[] {
    let parts: string[];
    try {
        parts = decodeURIComponent(pathname).split("/");
    } catch (thrown) {
        throw refused(msg("The link's source is not a web address."), thrown);
    }
    // after an encoded slash, they would lead to another repository than the one that is shown
    if (parts.includes(".") || parts.includes(".."))
        throw refused(msg('A GitHub address cannot have "." or ".." in its path.'));
    return parts.filter(part => part !== "");
}

const refused = (message: Translatable, cause?: unknown): DrydockError =>
    new DrydockError(
        "link.bad-source",
        message,
        msg("Use the https address of a folder on GitHub, a zip or a .drydock file."),
        { cause },
    );
