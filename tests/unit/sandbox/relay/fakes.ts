import { vi } from "vitest";
import type { GuestConnections } from "../../../../src/machine/agent/agent";
import { USUAL_PORTS, type Relay } from "../../../../src/sandbox/relay/relay";

export const fakeRelay = () => ({
    ports: USUAL_PORTS,
    lookUp: vi.fn<Relay["lookUp"]>(async () => undefined),
    connect: vi.fn<Relay["connect"]>(async () => new TransformStream()),
});

export const fakeGuest = () => ({
    handler: undefined,
    setRelay: vi.fn<GuestConnections["setRelay"]>(async () => undefined),
    note: vi.fn<GuestConnections["note"]>(async () => undefined),
});
