/** The public container registries, and the hosts on which they keep tokens and layers. */
import type { Upstream } from "./upstream";
import type { OtherRegistry } from "../../sandbox/internet/mirror/mirror";

export const DOCKER_HUB = "https://registry-1.docker.io/";

/** The only origin that gets the login. */
export const DOCKER_HUB_TOKENS = "https://auth.docker.io";

/** Narrower than a star, since a bucket's name may have dots: "ours.s3.s3.amazonaws.com" is anybody's to register. */
const AWS_REGION = "[a-z]{2}(-[a-z]+)+-\\d+";

/**
 * Only https on its usual port. A star stands for part of one label, so no pattern leaves its provider's domain. A host
 * that several customers share has the bucket as its path.
 */
function hosts(...patterns: string[]): RegExp {
    const sources = patterns.map(one =>
        one.replaceAll(".", "\\.").replaceAll("*", "[a-z0-9-]*").replaceAll("REGION", AWS_REGION),
    );
    return new RegExp(`^https://(${sources.join("|")})/`);
}

/** S3 serves a bucket from global, regional and dual-stack endpoints, with its name in the host or in the path. */
const s3Bucket = (name: string): string[] =>
    ["s3", "s3.REGION", "s3.dualstack.REGION"].flatMap(endpoint => [
        `${name}.${endpoint}.amazonaws.com`,
        `${endpoint}.amazonaws.com/${name}`,
    ]);

/** What real images install from. No client of the host knows these. */
export const PUBLIC_ARCHIVES = {
    alpine: "https://dl-cdn.alpinelinux.org/alpine/",
    ubuntu: "https://archive.ubuntu.com/ubuntu/",
} as const;

/** The registries add hosts without notice. The terminal then names the new one, for --mirror-allow. */
export const PUBLIC_REGISTRIES: Record<"images" | OtherRegistry, Required<Pick<Upstream, "url" | "ownHosts">>> = {
    images: {
        url: DOCKER_HUB,
        ownHosts: hosts(
            "auth.docker.io",
            "production.*.docker.com",
            "docker-images-prod.*.r2.cloudflarestorage.com",
            "docker-images-prod.s3.dualstack.*.amazonaws.com",
        ),
    },
    "ghcr.io": { url: "https://ghcr.io/", ownHosts: hosts("pkg-containers.githubusercontent.com") },
    "quay.io": { url: "https://quay.io/", ownHosts: hosts("cdn*.quay.io", ...s3Bucket("quayio-production-s3")) },
    "gcr.io": { url: "https://gcr.io/", ownHosts: hosts("storage.googleapis.com/artifacts.*.appspot.com") },
    "mcr.microsoft.com": { url: "https://mcr.microsoft.com/", ownHosts: hosts("*.data.mcr.microsoft.com") },
    "registry.k8s.io": {
        url: "https://registry.k8s.io/",
        ownHosts: hosts(
            "cdn.registry.k8s.io",
            "*-docker.pkg.dev",
            "prod-registry-k8s-io-*.s3.dualstack.*.amazonaws.com",
            // London
            "767373bbdcb8270361b96548387bf2a9ad0d48758c35-eu-west-2.s3.dualstack.eu-west-2.amazonaws.com",
        ),
    },
};
