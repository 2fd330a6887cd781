import { networkInterfaces, type NetworkInterfaceInfo } from "node:os";
import { isBehindWslNat } from "./wsl";

/** Interfaces of container engines, hypervisors and VPNs, which a room's network does not reach. */
const VIRTUAL =
    /^(docker|br-|veth|virbr|vmnet|vboxnet|bridge|cni|lx[cd]|podman|u?tun|tap|wg|tailscale|zt)|vmware|virtualbox/i;

/** This computer's addresses for others. IPv4 only, which people can type. The likeliest comes first. */
export function networkHosts(interfaces: NodeJS.Dict<NetworkInterfaceInfo[]> = networkInterfaces()): string[] {
    if (isBehindWslNat()) return [];
    const rankOf = (name: string, address: string) => (VIRTUAL.test(name) ? 2 : address.startsWith("169.254.") ? 1 : 0);
    return Object.entries(interfaces)
        .flatMap(([name, addresses = []]) =>
            addresses
                .filter(({ family, internal }) => family === "IPv4" && !internal)
                .map(({ address }) => ({ address, rank: rankOf(name, address) })),
        )
        .sort((one, other) => one.rank - other.rank)
        .map(({ address }) => address);
}
