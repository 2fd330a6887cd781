/** The addresses under which other computers may reach this one. */
import { X509Certificate } from "node:crypto";
import { networkHosts } from "../../shared/node/network-hosts";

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
