/** Turns the shell files of a kind of cluster into what the guest gets. */
import type { Scene } from "../setup";

/**
 * Replaces each `@NAME@` with its value, unquoted. Drops ShellCheck's directives, so that a new one rebuilds no checkpoint.
 * Throws if a value is missing.
 */
export const expand = (script: string, values: Readonly<Record<string, string | number>> = {}): string =>
    script.replace(/^ *# shellcheck .*\n/gm, "").replace(/@([A-Z_]+)@/g, (placeholder, name: string) => {
        if (values[name] === undefined) throw new Error(`A cluster's script has no value for ${placeholder}.`);
        return String(values[name]);
    });

/** For a file with one command on each line. */
export const commandsOf = (script: string): string[] => script.split("\n").filter(line => !/^\s*(#|$)/.test(line));

/** `files`: contents by name, expanded with `values`. */
export const filesIn = (
    folder: string,
    files: Readonly<Record<string, string>>,
    values?: Parameters<typeof expand>[1],
): Scene["files"] =>
    Object.entries(files).map(([name, text]) => ({ path: `${folder}/${name}`, content: expand(text, values) }));
