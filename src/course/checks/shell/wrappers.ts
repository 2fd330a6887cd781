/** Programs that only run another one: `sudo`, `time`, `env`, `timeout`. */

/** `valued`: its options that take a value. `operands`: how many of its own come before the command. */
const wrappers = new Map<string, { valued?: string[]; operands?: number }>(
    Object.entries({
        sudo: { valued: ["-u", "-g", "--user", "--group"] },
        env: { valued: ["-u", "-C"] },
        timeout: { valued: ["-s", "-k", "--signal", "--kill-after"], operands: 1 },
        nice: { valued: ["-n"] },
        watch: { valued: ["-n", "--interval"] },
        xargs: { valued: ["-n", "-I", "-P"] },
        time: {},
        nohup: {},
        command: {},
    }),
);

export interface Unwrapped {
    /** The program that does the work, and its arguments. */
    words: string[];
    wrappers: string[];
}

const isAssignment = (word: string): boolean => /^[A-Za-z_]\w*=/.test(word);

export function unwrap(typed: readonly string[]): Unwrapped {
    const found: string[] = [];
    let at = 0;
    for (;;) {
        while (isAssignment(typed[at] ?? "")) at++;
        const name = typed[at] ?? "";
        const wrapper = wrappers.get(name);
        // `command -v docker` runs nothing
        if (!wrapper || (name === "command" && typed[at + 1]?.startsWith("-")))
            return { words: typed.slice(at), wrappers: found };
        const from = at;
        for (at++; typed[at]?.startsWith("-"); at++) if (wrapper.valued?.includes(typed[at]!)) at++;
        at += wrapper.operands ?? 0;
        // with nothing to run, as in a bare `env`, it is the program itself
        if (typed.slice(at).every(isAssignment)) return { words: typed.slice(from), wrappers: found };
        found.push(name);
    }
}
