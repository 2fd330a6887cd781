/** The guard for hosts that a guest chooses: it must not reach this computer, its networks or a metadata service. */
import { lookup } from "node:dns/promises";
import { isIP } from "node:net";
import { networkInterfaces } from "node:os";
import ipaddr from "ipaddr.js";
import { DrydockError } from "../../shared/errors";

/** Resolves to a name's IP addresses. Rejects as `dns.lookup` does. */
export type LookUp = (name: string) => Promise<string[]>;

const systemLookUp: LookUp = async name => (await lookup(name, { all: true })).map(({ address }) => address);

/** Azure's virtual machines reach their host at this public address. */
const AZURE_WIRESERVER = "168.63.129.16";

const GLOBAL_UNICAST = ipaddr.parseCIDR("2000::/3");

/** In CIDR notation. On a campus, and with IPv6, these are public ranges. */
const ownNetworks = (): string[] =>
    Object.values(networkInterfaces()).flatMap(addresses => addresses?.flatMap(({ cidr }) => cidr ?? []) ?? []);

/** False for anything but an IP address in its usual notation. */
export function isPublicAddress(text: string, networks: readonly string[] = ownNetworks()): boolean {
    if (!isIP(text) || text.includes("%")) return false;
    const address = ipaddr.parse(text);
    // NAT64 connects to the IPv4 address in the last four bytes
    if (address.range() === "rfc6052" && address.match(ipaddr.parseCIDR("64:ff9b::/96")))
        return isPublicAddress(address.toByteArray().slice(12).join("."), networks);
    const isIn = (range: ReturnType<typeof ipaddr.parseCIDR>): boolean =>
        range[0].kind() === address.kind() && address.match(range);
    if (address.range() !== "unicast" || text === AZURE_WIRESERVER) return false;
    return (address.kind() === "ipv4" || isIn(GLOBAL_UNICAST)) && !networks.map(ipaddr.parseCIDR).some(isIn);
}

export const NOT_PUBLIC = "outbound.not-public";

/** The same for a private name and for one that does not exist, so that a guest cannot list an intranet's names. */
export const notPublic = (host: string, cause?: unknown): DrydockError =>
    new DrydockError(NOT_PUBLIC, `${host} has no public address.`, "Check the name.", { cause });

/**
 * The public addresses of a name or an IP address, IPv4 first; at least one. Connect to these and not to the name, whose
 * next look-up may differ. Rejects with `NOT_PUBLIC`, or as `lookUp` does if the resolver is out of reach.
 */
export async function publicAddresses(host: string, lookUp: LookUp = systemLookUp): Promise<string[]> {
    const found = isIP(host)
        ? [host]
        : await lookUp(host).catch((thrown: NodeJS.ErrnoException) => {
              throw thrown.code === "ENOTFOUND" ? notPublic(host, thrown) : thrown;
          });
    const networks = ownNetworks();
    const addresses = found.filter(address => isPublicAddress(address, networks));
    if (addresses.length === 0) throw notPublic(host);
    return addresses.sort((one, other) => isIP(one) - isIP(other));
}
