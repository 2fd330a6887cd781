/** The architectures whose programs the guest runs, as Docker spells them; its own comes first. */
export const GUEST_ARCHITECTURES: readonly string[] = ["amd64", "386"];

interface IndexEntry {
    platform?: { os?: string | undefined; architecture?: string | undefined } | null | undefined;
}

/** The entry of a multi-platform image that the guest's engine pulls. */
export const entryForGuest = <Entry extends IndexEntry>(entries: readonly Entry[]): Entry | undefined =>
    GUEST_ARCHITECTURES.flatMap(architecture =>
        entries.filter(({ platform }) => platform?.os === "linux" && platform.architecture === architecture),
    )[0];
