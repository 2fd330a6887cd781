/**
 * Things that Drydock itself makes in the student's engine to warm it up. They carry this label and stay out of every
 * list and event that the rest of the program sees; the student can see them only while they exist.
 */
export const ownLabel = "drydock.own";

/** Events name a network, but not its labels. */
export const ownNetwork = ownLabel;

/** Marks what a check creates for a scratch run. Not `ownLabel`: the end of a warm-up removes all that carries that. */
export const scratchLabel = "drydock.scratch";

/** Everything whose name begins with this belongs to a scratch run, with or without the label. */
export const scratchName = "drydock-scratch";

export const isScratchName = (name: string | undefined): boolean => name?.startsWith(scratchName) === true;

export const isOwn = (labels: Readonly<Record<string, string>>): boolean =>
    ownLabel in labels || scratchLabel in labels;
