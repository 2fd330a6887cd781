/** Where Docker Hub keeps its blobs; anyone who knows a digest may fetch the blob. */
export const blobHost = "production.cloudflare.docker.com";

/**
 * Docker Hub's mirror, for pulling without a token and without TLS. Until moby/moby#52198, which the guest's engine
 * lacks, an engine closes its connection to a registry after each request, and so needs a TLS handshake for each; that
 * alone took a third of a pull's instructions.
 */
export const mirrorHost = "hub.lab";

/** Every name under which clients look for Docker Hub. */
export const hubHosts: readonly string[] = [
    mirrorHost,
    "registry-1.docker.io",
    "auth.docker.io",
    "index.docker.io",
    "registry.hub.docker.com",
    "hub.docker.com",
    "docker.io",
    "www.docker.io",
    blobHost,
];

/** With this header, a request for a manifest finds only pushed images, and so builds no pack. */
export const PUSHED_ONLY = "drydock-pushed-only";
