/** What a run depends on, as hashes by names that people can read: "image python", "code src/machine/agent", "VM kernel". */

export type Inputs = Record<string, string>;

/** The names of the images and indexes that a run used, and `VM` if it used the emulator. */
export type Used = readonly string[];

export const VM = "VM";

export const isOfVm = (name: string): boolean => name.startsWith(`${VM} `);

/** Whether it counts only for a run that used it. */
export const isContent = (name: string): boolean => /^(image|index) /.test(name);

export const narrowed = (inputs: Inputs, used: Used): Inputs =>
    Object.fromEntries(
        Object.entries(inputs)
            .filter(([name]) => (isOfVm(name) ? used.includes(VM) : !isContent(name) || used.includes(name)))
            .sort(([one], [other]) => (one < other ? -1 : 1)),
    );

/** The reverse of `narrowed`. */
export const usedIn = (inputs: Inputs): Used =>
    Object.keys(inputs).flatMap(name => (isOfVm(name) ? VM : isContent(name) ? name : []));

/** The names that differ, or that only one side has. */
export const differences = (before: Inputs, now: Inputs): string[] =>
    [...new Set([...Object.keys(now), ...Object.keys(before)])].filter(name => before[name] !== now[name]);
