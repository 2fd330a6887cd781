/** The page's address bar. */
export interface AddressBar {
    readonly hash: string;
    /** Replaces the current address without adding an entry to the history. */
    replace(hash: string): void;
    reload(): void;
}

export const addressBar: AddressBar = {
    get hash() {
        return location.hash;
    },
    replace: hash => history.replaceState(history.state, "", hash),
    reload: () => location.reload(),
};
