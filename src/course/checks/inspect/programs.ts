/** Names that start the same program. */

/** A path outside the usual PATH, such as that of a virtual environment, stays. */
const withoutFolder = (word: string): string => word.replace(/^(\/usr(\/local)?)?\/s?bin\/(?=[^/]+$)/, "");

/** "/usr/bin/python3" -> "python" */
export const programName = (word: string): string => withoutFolder(word).replace(/^(python|pip)3$/, "$1");

/** A program with its arguments in one spelling: `python3 ./app.py` -> `python app.py`. */
export function plainCommand([program, ...rest]: readonly string[]): string[] {
    if (program === undefined) return [];
    return [programName(program), ...rest.map(withoutDot)];
}

/** For an argument only: "./run" and "run" are different programs. */
export const withoutDot = (word: string): string => word.replace(/^\.\/(?=[^/-])/, "");

/**
 * Whether `found` runs the wanted command. It may be more specific: `/usr/bin/python3` for `python`. The reverse counts
 * only in the official Python image, known by its `env`: elsewhere the shorter name may be the very mistake.
 */
export function sameCommand(
    found: readonly string[],
    wanted: readonly string[],
    env: Readonly<Record<string, string>> = {},
): boolean {
    const sameProgram = (one: string, other: string) =>
        [withoutFolder(one), programName(one)].includes(other) ||
        ("PYTHON_VERSION" in env && programName(one) === programName(other));
    return (
        found.length === wanted.length &&
        wanted.every((word, index) => {
            const one = found[index]!;
            return one === word || (index === 0 ? sameProgram(one, word) : withoutDot(one) === withoutDot(word));
        })
    );
}
