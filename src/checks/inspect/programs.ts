/** Names that start the same program. */

/** "/usr/bin/python3" -> "python". A path outside the usual PATH, such as that of a virtual environment, stays. */
export const programName = (word: string): string =>
    word.replace(/^(\/usr(\/local)?)?\/s?bin\/(?=[^/]+$)/, "").replace(/^(python|pip)3$/, "$1");

/** A program with its arguments in one spelling: `python3 ./app.py` -> `python app.py`. */
export function plainCommand([program, ...rest]: readonly string[]): string[] {
    if (program === undefined) return [];
    return [programName(program), ...rest.map(withoutDot)];
}

/** For an argument only: "./run" and "run" are different programs. */
export const withoutDot = (word: string): string => word.replace(/^\.\/(?=[^/-])/, "");
