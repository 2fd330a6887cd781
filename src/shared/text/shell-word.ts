/** A word as one would type it in a POSIX shell: in quotes if it needs them. What was masked (•••) needs none. */
export const shellWord = (word: string): string =>
    /^[\w@%+=:,./•-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
