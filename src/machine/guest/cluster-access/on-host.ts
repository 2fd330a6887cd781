/** Reaches one of a lesson's hosts through the VM's agent. The host's scripts are in src/course/format/cluster-setup. */
import type { Address, Agent } from "../../agent/agent";
import { addressOfHost, runFolderOf, type Host } from "../../../shared/domain/hosts";
import { engineSocket } from "../../docker/transport";

export function addressOn(host: Host, address: Address): Address {
    if (address.network === "unix")
        return address.path === engineSocket.path ? { ...address, path: `${runFolderOf(host)}/docker.sock` } : address;
    return ["127.0.0.1", "localhost"].includes(address.host) ? { ...address, host: addressOfHost(host) } : address;
}

/** `createDocker` of the result is the host's engine. */
export const onHost = (agent: Pick<Agent, "exec" | "http">, host: Host): Pick<Agent, "exec" | "http"> => ({
    exec: (argv, options) => agent.exec(["on", host, ...argv], options),
    http: (address, request) => agent.http(addressOn(host, address), request),
});

/** A terminal may open before the setup has made its host, or while the host is off. */
const WAIT_AND_ENTER = `ready() { [ -e /run/hosts/started ] && [ -S "${runFolderOf("$0")}/docker.sock" ] && on "$0" true 2>/dev/null; }
ready || { echo "Waiting for $0 to start."; until sleep 2; ready; do :; done; }
exec on "$0" "$@"`;

/** For `openShell`: the shell opens on the host, or on the VM if there is none. */
export const terminalsOn = (agent: Agent, host: Host | undefined): Pick<Agent, "pty"> =>
    host === undefined
        ? agent
        : { pty: options => agent.pty({ ...options, argv: ["sh", "-c", WAIT_AND_ENTER, host, ...options.argv] }) };
