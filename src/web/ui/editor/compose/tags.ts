/** Tags with which a compose file changes what another file says: `ports: !reset null`. */
export const composeTags = ["!reset", "!override"].flatMap(tag => [tag, `${tag} mapping`, `${tag} sequence`]);

/**
 * Whether a problem found at `column` (from 1) of `line` is none: Compose ignores what follows `!reset`, and
 * yaml-language-server takes numbers, `true` and `null` after a tag for text.
 */
export const isTagged = (line: string, column: number): boolean => {
    const before = line.slice(0, column - 1);
    return /!reset\s+$/.test(before) || (/!override\s+$/.test(before) && !/^[[{]/.test(line.slice(column - 1)));
};
