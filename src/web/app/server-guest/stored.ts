/** A student's values about a guest on the server. Small, because the entry chunk reads one. */
import { profileName } from "../../../shared/browser/profile";

export interface Stored {
    read(): string | undefined;
    /** undefined removes it. False if there is no storage, or no room in it. */
    write(text: string | undefined): boolean;
}

const storedIn =
    (storage: () => Storage) =>
    (key: string): Stored => ({
        read() {
            try {
                return storage().getItem(profileName(key)) ?? undefined;
            } catch {
                return undefined; // `write` reports a browser without storage
            }
        },
        write(text) {
            try {
                if (text === undefined) storage().removeItem(profileName(key));
                else storage().setItem(profileName(key), text);
                return true;
            } catch (thrown) {
                console.warn(`The browser did not store ${key}.`, thrown);
                return false;
            }
        },
    });

export const inTab = storedIn(() => sessionStorage);
export const inBrowser = storedIn(() => localStorage);
