/** update-alternatives in its automatic mode. */
import type { Tree } from "../tree/tree";
import { DATABASE } from "./database";
import { scriptOf, type Script } from "./effect";
import { joinLines } from "./lines";

const RECORDS = `${DATABASE}/alternatives`;

export interface AlternativeLink {
    /** In /etc/alternatives. */
    name: string;
    /** The generic path, such as /usr/bin/editor. */
    link: string;
    /** What it leads to, such as /bin/nano. */
    path: string;
}

export interface Alternative extends AlternativeLink {
    priority: number;
    slaves?: readonly AlternativeLink[];
}

/** Like `update-alternatives --install`. */
export function installAlternative(tree: Tree, alternative: Alternative): void {
    const before = readChoices(tree, alternative.name);
    change(tree, before, [...before.filter(({ path }) => path !== alternative.path), alternative]);
}

/** Removes the choices whose file is gone, as their packages' prerm scripts do. */
export function pruneAlternatives(tree: Tree): void {
    for (const name of tree.list(RECORDS)) {
        const before = readChoices(tree, name);
        const kept = before.filter(({ path }) => tree.get(path, true));
        if (kept.length < before.length) change(tree, before, kept);
    }
}

/** Runs each `update-alternatives --install` in `script`, whatever condition it is under. */
export function installAlternativesOf(tree: Tree, script: string): void {
    const commands = script
        .replaceAll("\\\n", " ")
        .matchAll(/^\s*update-alternatives\s[^#\n]*?--install\s([^#|\n]*)/gm);
    for (const [command, rest] of commands) {
        if (/[$`"']/.test(rest!)) throw new Error(`only a shell can read the arguments of: ${command.trim()}`);
        const [master, ...slaves] = rest!.split("--slave").map(words => words.trim().split(/\s+/));
        const linkOf = ([link, name, path]: string[]): AlternativeLink => ({ link: link!, name: name!, path: path! });
        const alternative = { ...linkOf(master!), priority: Number(master![3]), slaves: slaves.map(linkOf) };
        // a manual page that dpkg left out
        if (tree.get(alternative.path, true)) installAlternative(tree, alternative);
    }
}

/** The effect of a postinst that installs alternatives and nothing else. */
export const scriptAlternatives: Script = (tree, deb) => installAlternativesOf(tree, scriptOf(deb, "postinst"));

function change(tree: Tree, before: readonly Alternative[], choices: Alternative[]): void {
    const { name, link } = (choices[0] ?? before[0])!;
    const current = tree.get(`/etc/alternatives/${name}`);
    for (const old of before.flatMap(choice => [choice, ...(choice.slaves ?? [])])) {
        tree.unlink(`/etc/alternatives/${old.name}`);
        if (tree.get(old.link)?.kind === "link") tree.unlink(old.link);
    }
    if (choices.length === 0) return tree.unlink(`${RECORDS}/${name}`);

    choices.sort((one, other) => (one.path < other.path ? -1 : 1));
    // among equal priorities, the current choice stays
    const first = choices.find(({ path }) => current?.kind === "link" && path === current.target) ?? choices[0]!;
    const best = choices.reduce((found, choice) => (choice.priority > found.priority ? choice : found), first);
    for (const one of [best, ...(best.slaves ?? [])].filter(({ path }) => tree.get(path, true))) {
        tree.symlink(`/etc/alternatives/${one.name}`, one.path);
        tree.symlink(one.link, `/etc/alternatives/${one.name}`);
    }

    const links = new Map(choices.flatMap(({ slaves = [] }) => slaves.map(slave => [slave.name, slave.link] as const)));
    const names = [...links.keys()].sort();
    const record = [
        ["auto", link, ...names.flatMap(slave => [slave, links.get(slave)!]), ""],
        ...choices.map(({ path, priority, slaves }) => [
            path,
            String(priority),
            ...names.map(slave => slaves?.find(one => one.name === slave)?.path ?? ""),
        ]),
        [""],
    ];
    tree.write(`${RECORDS}/${name}`, joinLines(record.flat()));
}

function readChoices(tree: Tree, name: string): Alternative[] {
    if (!tree.has(`${RECORDS}/${name}`)) return [];
    const [, link, ...lines] = tree.text(`${RECORDS}/${name}`).split("\n");
    const links: Omit<AlternativeLink, "path">[] = [];
    while (lines[0]) links.push({ name: lines.shift()!, link: lines.shift()! });
    lines.shift();
    const choices: Alternative[] = [];
    while (lines[0]) {
        const [path, priority, ...paths] = lines.splice(0, 2 + links.length);
        const slaves = links.map((slave, at) => ({ ...slave, path: paths[at]! })).filter(slave => slave.path !== "");
        choices.push({ name, link: link!, path: path!, priority: Number(priority), slaves });
    }
    return choices;
}
