/**
 * What browsers offer only in secure contexts: pages from https, and from this very machine (localhost). A classroom's
 * plain http address is not one. Code that needs one of these asks here, and handles `undefined`:
 *
 * | missing | instead |
 * | --- | --- |
 * | `clipboard` | the browser's own copy command, on a selected text area (web/ui/common/clipboard.ts) |
 * | `locks` | a record in the database and a channel between the tabs (storage/claim); an open transaction
 * (shared/browser/browser-lock.ts); pushes wait for each other in one tab only |
 * | `privateFiles` | pushed layers go to IndexedDB; a visit unpacks the snapshot instead of reading it back; the
 * VM's disk stays in memory |
 * | `persistStorage` | the browser may remove what the page keeps when the disk is nearly full |
 * | `serviceWorker`, `cacheStorage` | no offline use; the dialog says why |
 * | `pickFolder` | the studio edits a copy of the folder in the browser |
 * | `subtle` | SHA-256 in JavaScript (@noble/hashes) |
 *
 * The preview looks after the service worker itself (sandbox/preview/bridge.ts): without one it uses its runner. The
 * dependencies have their own fallbacks: Monaco leaves Paste out of its menu and makes its ids from random bytes;
 * xterm.js pastes through the browser's own event; v86 needs none of these.
 */
interface Offered {
    isSecureContext?: boolean;
    navigator?: {
        clipboard?: { writeText(text: string): Promise<void>; readText?(): Promise<string> };
        locks?: LockManager;
        serviceWorker?: ServiceWorkerContainer;
        storage?: {
            getDirectory?(): Promise<FileSystemDirectoryHandle>;
            estimate(): Promise<StorageEstimate>;
            persist?(): Promise<boolean>;
            persisted?(): Promise<boolean>;
        };
    };
    showDirectoryPicker?(options: { mode: "readwrite" }): Promise<FileSystemDirectoryHandle>;
    caches?: CacheStorage;
    crypto?: { subtle?: SubtleCrypto };
}

const offered = globalThis as Offered;

/** Read on each use; a property is undefined where the browser does not offer the feature here. */
export const secureContext = {
    /** Whether this is one. */
    get present() {
        return offered.isSecureContext === true;
    },
    get clipboard() {
        return offered.navigator?.clipboard;
    },
    get locks() {
        return offered.navigator?.locks;
    },
    /**
     * The folder that the browser keeps for this page. In Firefox's private windows the function exists, but rejects.
     */
    get privateFiles(): (() => Promise<FileSystemDirectoryHandle>) | undefined {
        const storage = offered.navigator?.storage;
        return storage?.getDirectory && (() => storage.getDirectory!());
    },
    /** Bytes used and allowed. */
    get storageEstimate() {
        const storage = offered.navigator?.storage;
        return storage && (() => storage.estimate());
    },
    /** Asks the browser to keep the site's data until the student removes it. Resolves to whether it will. */
    get persistStorage() {
        const storage = offered.navigator?.storage;
        return storage?.persist && (() => storage.persist!());
    },
    /** Whether it has agreed to that; unlike `persistStorage`, this never prompts the student. */
    get storagePersisted() {
        const storage = offered.navigator?.storage;
        return storage?.persisted && (() => storage.persisted!());
    },
    get serviceWorker() {
        return offered.navigator?.serviceWorker;
    },
    get cacheStorage() {
        return offered.caches;
    },
    get pickFolder() {
        return offered.showDirectoryPicker?.bind(offered);
    },
    get subtle() {
        return offered.crypto?.subtle;
    },
};
