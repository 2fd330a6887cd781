/** Finds the name that somebody probably meant, for "Did you mean ...?". */
import { distance } from "fastest-levenshtein";

/**
 * How many letters may differ: one in a short word; otherwise a third of the word, but at least two, so that two
 * swapped letters are found ("ngnix").
 */
const tolerance = (word: string): number => (word.length <= 3 ? 1 : Math.max(2, Math.floor(word.length / 3)));

/** The name among `names` that `typed` was probably meant to be; undefined when none is similar. */
export function closest(typed: string, names: Iterable<string>): string | undefined {
    let best: string | undefined;
    const word = typed.toLowerCase();
    let fewest = tolerance(typed) + 1;
    for (const name of names) {
        const letters = distance(word, name.toLowerCase());
        if (letters > tolerance(typed)) continue;
        // "mount" is "mounts" rather than "count": people leave out an ending more often than they take another letter
        const weight = letters - (name.toLowerCase().startsWith(word) ? 0.5 : 0);
        if (weight < fewest) [best, fewest] = [name, weight];
    }
    return best;
}

/**
 * Stricter, for names that may well be right though nothing here has them ("figlet" is not "file"): the one name with a letter
 * more, less or other, or with two neighbours swapped.
 */
export function misspelt(typed: string, names: Iterable<string>): string | undefined {
    const letters = typed.toLowerCase();
    return [...names].find(
        name => distance(letters, name.toLowerCase()) === 1 || isSwapped(letters, name.toLowerCase()),
    );
}

function isSwapped(one: string, other: string): boolean {
    const at = [...one].findIndex((letter, index) => letter !== other[index]);
    return (
        at >= 0 && one.length === other.length && one.slice(0, at) + one[at + 1] + one[at] + one.slice(at + 2) === other
    );
}

/** `Did you mean "copy"? Choose from: copy, run.` */
export function suggestion(typed: string, names: readonly string[]): string {
    if (names.length === 0) return "There are none to choose from.";
    const meant = closest(typed, names);
    const question = meant === undefined ? "" : `Did you mean "${meant}"?`;
    if (names.length === 1) return question || `The only one is ${names[0]}.`;
    return `${question} Choose from: ${names.join(", ")}.`.trimStart();
}
