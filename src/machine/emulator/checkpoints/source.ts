/**
 * Where the content of one page comes from when a point is restored, as one number of 32 bits. Pages of the guest's
 * memory and blocks of its disk are alike: after a build, nearly every written block is also a page of memory.
 */
export type Source = number;

export const KIND = {
    /** What the machine has there before the point is put on it: the snapshot's page, or the image's block. */
    same: 0,
    zero: 1,
    /** Page `number` of the snapshot's memory. */
    snapshot: 2,
    /** Block `number` of the image's disk, 4 KB each. */
    disk: 3,
    /** Page `number` of what was stored for points. */
    stored: 4,
} as const;
export type Kind = (typeof KIND)[keyof typeof KIND];

const NUMBERS = 2 ** 29;

export const sourceOf = (kind: Kind, number = 0): Source => kind * NUMBERS + number;
export const kindOf = (source: Source): Kind => (source >>> 29) as Kind;
export const numberOf = (source: Source): number => source % NUMBERS;

export const SAME = sourceOf(KIND.same);
export const ZERO = sourceOf(KIND.zero);
