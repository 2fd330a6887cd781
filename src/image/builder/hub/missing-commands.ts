/**
 * A command that the official image has and ours lacks explains itself. The file `missing-commands` in an image's folder
 * declares them, in lines of the form `NAME...: advice`; the advice ends the sentence of
 * vm-images/hub/debian/files/usr/lib/drydock/explain-missing.
 *
 * Each becomes a link in /usr/bin, the last folder of PATH, which dpkg and update-alternatives replace without complaint.
 * `command -v` finds it, as it finds the command in the official image.
 */
import { DrydockError } from "../../../shared/errors";
import type { Build } from "../recipes/recipe";
import type { Tree } from "../tree/tree";

export const DECLARATION = "missing-commands";

/** One file for each command, so that writing through one link harms no other. The layer of alpine-like empties it. */
export const STUBS = "/usr/lib/drydock/missing";

/** The advice, by command. Throws "image.missing-commands". */
export function parseMissingCommands(text: string): Map<string, string> {
    const commands = new Map<string, string>();
    for (const line of text.split("\n").filter(one => /^[^#]/.test(one))) {
        const [, names, advice] = /^([\w.+ -]+): (\S.*\.)$/.exec(line) ?? [];
        if (!names || !advice) throw refusal(`has the line "${line}"`, 'Write "NAME...: advice", with a full stop.');
        for (const name of names.trim().split(/ +/)) {
            if (commands.has(name)) throw refusal(`names ${name} twice`, "Remove one.");
            commands.set(name, advice);
        }
    }
    return commands;
}

export function explainMissingCommands(root: Tree, declaration: string): void {
    for (const [name, advice] of parseMissingCommands(declaration)) {
        const [link, stub] = [`/usr/bin/${name}`, `${STUBS}/${name}`];
        if (root.has(link) && root.resolve(link) !== stub)
            throw refusal(`names ${name}, which the image has`, "Remove the name.");
        root.write(stub, `#!/usr/lib/drydock/explain-missing\n${advice}\n`, { mode: 0o755 });
        root.symlink(link, stub);
    }
}

/** Puts the image's missing commands that fit `names` into `folder` too. */
export function linkMissingCommands({ root, files }: Build, folder: string, names: RegExp): void {
    for (const name of parseMissingCommands(files.text(DECLARATION)).keys())
        if (names.test(name)) root.symlink(`${folder}/${name}`, `${STUBS}/${name}`);
}

const refusal = (what: string, remedy: string): DrydockError =>
    new DrydockError("image.missing-commands", `An image's file ${DECLARATION} ${what}.`, remedy);
