/** Compares what the builder installs with what Debian's own tools do, file by file. */
import type { TreeNode } from "../../../../../src/image/builder/tree/node";
import type { Tree } from "../../../../../src/image/builder/tree/tree";

/** Paths that may differ in any way, or exist on one side only. */
const PERMITTED: readonly (readonly [RegExp, reason: string])[] = [
    [/^\/etc\/(hostname|resolv\.conf)$/, "mmdebstrap copies the host's; the guest and Docker bring their own"],
    [/^\/etc\/dpkg\/dpkg\.cfg\.d\/99mmdebstrap$/, "mmdebstrap's copy of our options"],
    [/^\/etc\/(\.pwd\.lock|(passwd|group|g?shadow|sub[ug]id)-)$/, "a lock and backups that useradd makes again"],
    [/^\/var\/(lib\/dpkg\/\w+-old|lib\/ucf\/\w+\.\d)$/, "backups"],
    [/^\/var\/(log\/(apt(\/|$)|(dpkg|alternatives)\.log$)|cache\/ldconfig\/)/, "logs and a cache that no image keeps"],
    [
        /^\/var\/cache\/debconf\//,
        "ours have no translations, and debconf adds a package's questions when it needs them",
    ],
    [/^\/var\/lib\/apt\/lists\/auxfiles$/, "apt creates it whenever it runs"],
    [/^\/run\/adduser$/, "adduser's lock"],
    [/\/__pycache__(\/|$)/, "the recipes choose which modules to compile"],
];

const sorted = (lines: string[]): string => lines.sort().join("\n");

/** Files whose content is compared in a normal form. */
const NORMAL_FORMS: readonly (readonly [RegExp, (data: Buffer) => string, reason: string])[] = [
    [/^\/etc\/ld\.so\.cache$/, libraryEntries, "ldconfig shares the ends of strings, and adds its own version"],
    [/^\/etc\/ca-certificates\.conf$/, data => String(data).replace(/^#.*\n/gm, ""), "the comment is ours"],
    [
        /^\/var\/lib\/dpkg\/diversions$/,
        data => sorted(String(data).match(/(.*\n){3}/g) ?? []),
        "in the order of a hash table",
    ],
    [
        /^\/var\/lib\/(dpkg\/triggers\/|ucf\/|pam\/seen)/,
        data => sorted(String(data).split("\n")),
        "in the order of installation",
    ],
];

function libraryEntries(cache: Buffer): string {
    const textAt = (offset: number) => cache.toString("utf8", offset, cache.indexOf(0, offset));
    const entries = Array.from({ length: cache.readUInt32LE(20) }, (_, index) => {
        const word = (at: number) => cache.readUInt32LE(48 + index * 24 + at);
        return `${word(0)} ${textAt(word(4))} ${textAt(word(8))}`;
    });
    return [cache.toString("latin1", 0, 20), ...entries].join("\n");
}

function describe(node: TreeNode | undefined): string {
    if (!node) return "nothing";
    const detail = node.kind === "link" ? ` to ${node.target}` : "major" in node ? ` ${node.major},${node.minor}` : "";
    return `${node.kind}${detail} ${node.mode.toString(8)} ${node.uid}:${node.gid} ${Object.keys(node.xattrs ?? {}).join()}`.trim();
}

function contentDifference(path: string, ours: Buffer, theirs: Buffer): string | undefined {
    if (ours.equals(theirs)) return undefined;
    const normal = NORMAL_FORMS.find(([pattern]) => pattern.test(path))?.[1] ?? (data => data.toString("latin1"));
    const [left, right] = [normal(ours).split("\n"), normal(theirs).split("\n")];
    const at = [...left, undefined].findIndex((line, index) => line !== right[index]);
    const shown = (lines: string[]) => JSON.stringify(lines[at]?.slice(0, 200));
    return at < 0 ? undefined : `line ${at + 1} is ${shown(left)}, expected ${shown(right)}`;
}

/** One line for each path that differs in kind, mode, owner, link target, extended attributes or content. */
export function differences(ours: Tree, theirs: Tree): string[] {
    const [left, right] = [new Map(ours.walk()), new Map(theirs.walk())];
    return [...new Set([...left.keys(), ...right.keys()])].sort().flatMap(path => {
        if (PERMITTED.some(([pattern]) => pattern.test(path))) return [];
        const [one, other] = [left.get(path), right.get(path)];
        if (describe(one) !== describe(other)) return `${path}: ${describe(one)}, expected ${describe(other)}`;
        const content = one?.kind === "file" && other?.kind === "file" && contentDifference(path, one.data, other.data);
        return content ? `${path}: ${content}` : [];
    });
}
