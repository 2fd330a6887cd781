/** What the engine holds. Nothing here is assumed: it comes from the engine's events and answers. */
import type { DrydockError } from "../../shared/errors";
import type { ContainerSummary, NetworkDetails, VolumeDetails } from "../../machine/docker/docker";
import type { Change } from "./changes";

export interface Inventory {
    /** Whether the engine has been read once. */
    known: boolean;
    /** Why it could not be read the last time. */
    problem: DrydockError | undefined;
    containers: readonly ContainerSummary[];
    networks: readonly NetworkDetails[];
    volumes: readonly VolumeDetails[];
    /** What has happened since the reading before this one. */
    changes: readonly Change[];
    /** Of running containers, by id. Read now and then, while nothing else goes on. */
    loads: ReadonlyMap<string, Load>;
}

export interface Load {
    /** Share of the processor since the reading before, 0 to 1; undefined after the first one. */
    processor: number | undefined;
    /** Bytes. */
    memory: number;
}

export const nothing: Inventory = {
    known: false,
    problem: undefined,
    containers: [],
    networks: [],
    volumes: [],
    changes: [],
    loads: new Map(),
};
