/** Small, because the entry chunk loads it. */

/** Of the gateway's WebSocket, below the page. */
export const GATEWAY_PATH = "gateway";

/** Holds the secret in the link that `serve --sandboxes` prints. */
export const SANDBOX_PARAMETER = "sandbox";

const PARAMETER = "native";

/** The address at which a page uses a native guest. `page` ends with a slash. */
export const nativeAddress = (page: string, secret: string): string => `${page}?${PARAMETER}=${secret}`;

/** undefined: the page uses the emulator. */
export const secretIn = (query: string): string | undefined => new URLSearchParams(query).get(PARAMETER) ?? undefined;
