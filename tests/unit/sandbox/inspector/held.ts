/** Things that an engine may hold, for tests. */
import type { ContainerSummary, Mount, NetworkDetails, VolumeDetails } from "../../../../src/machine/docker/docker";
import { nothing, type Inventory } from "../../../../src/sandbox/inspector/inventory";

const labelsOf = (project: string | undefined): Record<string, string> =>
    project === undefined ? {} : { "com.docker.compose.project": project };

export function held(name: string, more: Partial<ContainerSummary> & { project?: string } = {}): ContainerSummary {
    const { project, ...given } = more;
    return {
        id: `id-of-${name}`,
        names: [name],
        image: "busybox",
        imageId: "sha256:1",
        state: "running",
        status: "Up 2 seconds",
        exitCode: undefined,
        health: "none",
        ports: [],
        mounts: [],
        networks: { bridge: { address: "172.17.0.2" } },
        labels: labelsOf(project),
        created: 1,
        ...given,
    };
}

export const heldNetwork = (name: string, project?: string): NetworkDetails => ({
    id: `id-of-${name}`,
    name,
    driver: "bridge",
    subnets: ["172.18.0.0/16"],
    containers: {},
    labels: labelsOf(project),
});

export const heldVolume = (name: string, project?: string): VolumeDetails => ({
    name,
    driver: "local",
    mountpoint: `/var/lib/docker/volumes/${name}/_data`,
    labels: labelsOf(project),
});

export const mounted = (name: string, destination: string): Mount => ({
    kind: "volume",
    name,
    source: `/var/lib/docker/volumes/${name}/_data`,
    destination,
    readOnly: false,
});

export const inventoryOf = (held: Partial<Inventory>): Inventory => ({ ...nothing, known: true, ...held });

/** A Compose project with a web server before an app before a database, and a container of its own. */
export const shop = inventoryOf({
    containers: [
        held("hello", { state: "exited", exitCode: 0 }),
        held("shop-web-1", {
            project: "shop",
            image: "nginx:1.27",
            networks: { shop_front: { address: "172.18.0.3" } },
            ports: [{ containerPort: 80, protocol: "tcp", hostPort: 8080, hostAddress: "0.0.0.0" }],
        }),
        held("shop-app-1", {
            project: "shop",
            networks: { shop_front: { address: "172.18.0.2" }, shop_back: { address: "172.19.0.3" } },
        }),
        held("shop-db-1", {
            project: "shop",
            image: "postgres:17",
            health: "healthy",
            networks: { shop_back: { address: "172.19.0.2" } },
            mounts: [mounted("shop_data", "/var/lib/postgresql/data")],
        }),
    ],
    networks: [heldNetwork("bridge"), heldNetwork("shop_front", "shop"), heldNetwork("shop_back", "shop")],
    volumes: [heldVolume("shop_data", "shop")],
});
