/** The addresses under which other computers may reach this one. */
import { X509Certificate } from "node:crypto";
import { networkInterfaces, type NetworkInterfaceInfo } from "node:os";

/** Interfaces of container engines, hypervisors and VPNs, which a room's network does not reach. */
const VIRTUAL =
    /^(docker|br-|veth|virbr|vmnet|vboxnet|bridge|cni|lx[cd]|podman|u?tun|tap|wg|tailscale|zt)|vmware|virtualbox/i;

/** IPv4 only, which people can type. The likeliest comes first. */
export function networkHosts(interfaces: NodeJS.Dict<NetworkInterfaceInfo[]> = networkInterfaces()): string[] {
    return Object.entries(interfaces)
        .flatMap(([name, addresses = []]) =>
            addresses
                .filter(({ family, internal }) => family === "IPv4" && !internal)
                .map(({ address }) => ({
                    address,
                    rank: VIRTUAL.test(name) ? 2 : address.startsWith("169.254.") ? 1 : 0,
                })),
        )
        .sort((one, other) => one.rank - other.rank)
        .map(({ address }) => address);
}

/** The names and IPv4 addresses that a certificate is for, without wildcards. */
export function certificateHosts(certificate: Uint8Array): string[] {
    const names = new X509Certificate(certificate).subjectAltName ?? "";
    return [...names.matchAll(/(?:^|, )(?:DNS|IP Address):([\w.-]+)(?=,|$)/g)].map(([, host]) => host!);
}

/**
 * `url`: the server's own, as `startServer` gives it. `host`: what it listens on. Without a network, the result is
 * `url` alone.
 */
export function studentAddresses(url: string, host: string, certificate: Uint8Array | undefined): string[] {
    const certified = certificate ? certificateHosts(certificate) : [];
    const hosts = certified.length > 0 ? certified : host === "0.0.0.0" || host === "::" ? networkHosts() : [];
    const isLoopback = (name: string) => Number(name === "localhost" || name.startsWith("127."));
    const addresses = hosts
        .sort((one, other) => isLoopback(one) - isLoopback(other))
        .map(hostname => Object.assign(new URL(url), { hostname }).href);
    return addresses.length > 0 ? addresses : [url];
}
