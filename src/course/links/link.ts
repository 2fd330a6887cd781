/** The format of a link: what follows the "#" of its address. docs/reference/links.md describes it. */
import { CLUSTER_KINDS, type ClusterKind } from "../../shared/domain/cluster-kinds";
import { DrydockError } from "../../shared/errors";
import { msg, type Translatable } from "../../shared/i18n/message";
import { damagedLink, longLink } from "./errors";

const VERSION = 1;

/** Characters after the "#". Browsers take more, but mail and chat programs cut long addresses. */
export const LINK_LIMIT = 32_000;

/** Characters: few enough that the visitor can read them all. */
export const COMMAND_LIMIT = 1_000;

/** Plain hosts have no playground. */
export type LinkCluster = Exclude<ClusterKind, "hosts">;

export interface Link {
    /** `files`: as `packFiles` writes them. `url`: as `sourceOf` takes it. */
    content: { files: string } | { url: string };
    cluster?: LinkCluster | undefined;
    command?: string | undefined;
}

/** The address's fragment, with its "#". Throws "link.bad-command" and "link.too-large". */
export function writeLink({ content, cluster, command }: Link): string {
    const fields = new URLSearchParams({
        v: String(VERSION),
        ...(cluster && { cluster }),
        ...(command && { run: checkedCommand(command) }),
        // last, so that a link which was cut short fails its checksum instead of losing the end of its command
        ...content,
    });
    // a fragment may hold these two as they are, which keeps a source's address readable
    const hash = `#/open?${fields.toString().replace(/%3A|%2F/g, decodeURIComponent)}`;
    if (hash.length > LINK_LIMIT) throw longLink(hash.length, LINK_LIMIT);
    return hash;
}

/** Ignores fields that it does not know. Throws "link.damaged", "link.newer", "link.bad-command" and "link.too-large". */
export function readLink(hash: string): Link {
    const fields = fieldsOf(hash);
    const version = fields.get("v") ?? "1";
    if (!/^[1-9]\d*$/.test(version)) throw damagedLink();
    if (Number(version) > VERSION) throw newer(msg("This link needs a newer version of Drydock."));
    if (hash.length > LINK_LIMIT) throw longLink(hash.length, LINK_LIMIT);
    const [files, url, command] = [fields.get("files"), fields.get("url"), fields.get("run")?.trim()];
    const content = files && !url ? { files } : url && !files ? { url } : undefined;
    if (!content) throw damagedLink();
    return {
        content,
        cluster: clusterOf(fields.get("cluster")),
        command: command ? checkedCommand(command) : undefined,
    };
}

/** As the link's author meant them, even if HTML has escaped its "&" or it has taken in the end of a sentence. */
function fieldsOf(hash: string): URLSearchParams {
    const fields = [...new URLSearchParams(hash.replace(/^[^?]*\??/, "").replace(/&(?:amp(?:;|%3B))+/gi, "&"))];
    const last = fields.at(-1);
    // a command may end in any sign: "docker build ."
    if (last && last[0] !== "run") last[1] = withoutPunctuation(last[1]);
    return new URLSearchParams(fields);
}

const PUNCTUATION = /[\s.,;:!?'"*>\]…’”»。，、！？）]/;

/** A closing bracket stays if the text has opened it. */
function withoutPunctuation(text: string): string {
    let unopened = text.split(")").length - text.split("(").length;
    let end = text.length;
    while (end > 0 && (PUNCTUATION.test(text[end - 1]!) || (text[end - 1] === ")" && unopened-- > 0))) end--;
    return text.slice(0, end);
}

function clusterOf(name: string | null): LinkCluster | undefined {
    if (!name) return undefined;
    const kind = CLUSTER_KINDS.find(one => one === name);
    if (kind === undefined || kind === "hosts")
        throw newer(msg("This link names a kind of cluster that this version of Drydock does not have."));
    return kind;
}

/** A terminal acts on control characters, and invisible or reordering ones make a command look like another. */
const HIDDEN = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/u;

function checkedCommand(command: string): string {
    if (command.length <= COMMAND_LIMIT && !HIDDEN.test(command)) return command;
    throw new DrydockError(
        "link.bad-command",
        msg("A link's command must be one line of at most {limit, number} visible characters.", {
            limit: COMMAND_LIMIT,
        }),
        msg("A longer one belongs in a script among the link's files."),
    );
}

const newer = (message: Translatable): DrydockError =>
    new DrydockError("link.newer", message, msg("Reload the page, or open the link on the site where it was made."));
