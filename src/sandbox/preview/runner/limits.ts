/** What a page in the runner may use, so that it cannot fill the memory of the lesson's tab. */

/** Bytes of what is held whole: a document, a download, a request's body, an image or other subresource. */
export const LARGEST_BODY = 64 << 20;

/** Open requests of one document; more fail. */
export const MOST_REQUESTS = 256;

/** Frames within the previewed page, at any depth. */
export const MOST_FRAMES = 16;

/** Characters of keys and values in one port's localStorage or sessionStorage: about a browser's own quota. */
export const STORAGE_QUOTA = 5_000_000;
