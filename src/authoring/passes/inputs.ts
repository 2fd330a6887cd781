/** What a run depends on, as hashes by names that people can read: "the lesson", "pack redis". */
export type Inputs = Record<string, string>;

/** The names that differ, or that only one side has. */
export const differences = (before: Inputs, now: Inputs): string[] =>
    [...new Set([...Object.keys(now), ...Object.keys(before)])].filter(name => before[name] !== now[name]);
