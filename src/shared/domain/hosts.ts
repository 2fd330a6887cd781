/** The Docker hosts of a lesson: privileged containers in the VM, each with an engine of its own. */

/** Three fit in the usual memory. */
export const HOSTS = ["node1", "node2", "node3"] as const;
export type Host = (typeof HOSTS)[number];

/** The VM itself, whose engine runs the hosts. */
export const VM = "vm";

/** Where a terminal, a command or a check can be. */
export const PLACES = [...HOSTS, VM] as const;
export type Place = (typeof PLACES)[number];

export const isHost = (name: string): name is Host => HOSTS.some(host => host === name);
export const isPlace = (name: string): name is Place => name === VM || isHost(name);

/** Terminal 2 is on node2; the terminals after the hosts' are on the VM. */
export const terminalOn = (place: Place): number => PLACES.indexOf(place) + 1;

/** The network of the VM's engine that joins the hosts, and the first three numbers of its addresses. */
export const HOST_NETWORK = { name: "rack", prefix: "10.9.0" };

export const addressOfHost = (host: Host): string => `${HOST_NETWORK.prefix}.${HOSTS.indexOf(host) + 1}`;

/** A host's /run, as the VM sees it. */
export const runFolderOf = (host: string): string => `/run/hosts/${host}`;

/** The label of a host's container. */
export const HOST_LABEL = "drydock.host";
