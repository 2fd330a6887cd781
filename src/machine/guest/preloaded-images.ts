/** The engine has a few of the catalogue's images from the start, and would never pull the real ones of those names. */
import type { Agent } from "../agent/agent";

/** Where they are afterwards: "catalogue/python:3.13-slim". A tag keeps their layers, for a pull without a network. */
const PREFIX = "catalogue";

const SCRIPT = `for image in $(docker images --filter label=org.opencontainers.image.base.name --format '{{.Repository}}:{{.Tag}}' \\
    --filter reference=hello-world:latest --filter reference=busybox:latest \\
    --filter reference=debian:trixie-slim --filter reference=python:3.13-slim); do
    docker image inspect --format '{{index .Config.Labels "org.opencontainers.image.description"}}' "$image" | grep -q 'not the image of that name' || continue
    docker tag "$image" "${PREFIX}/$image" && docker rmi "$image"
done`;

export async function renamePreloadedImages(agent: Pick<Agent, "exec">, signal?: AbortSignal): Promise<void> {
    await agent.exec(["sh", "-c", SCRIPT], { signal });
}
