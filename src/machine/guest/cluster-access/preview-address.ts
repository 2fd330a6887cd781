import type { Address } from "../../agent/agent";
import type { Host, Place } from "../../../shared/domain/hosts";
import { addressOn } from "./on-host";

/** Where the preview's requests for a port go: to the chosen host if the lesson has it, else to the VM. */
export function previewAddress(port: number, hosts: readonly Host[], chosen: Place): Address {
    const address: Address = { network: "tcp", host: "127.0.0.1", port };
    const host = hosts.find(one => one === chosen);
    return host ? addressOn(host, address) : address;
}
