/** The container images on the bare base. Every cluster depends on them, besides those that its setup pulls. */
export const BARE_BASE_IMAGES: readonly string[] = ["hello-world:latest", "debian:trixie-slim", "busybox:latest"];
