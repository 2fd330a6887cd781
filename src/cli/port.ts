import { usage } from "../shared/node/usage";

/** Reads an option that takes a port; undefined if it was not given. Throws "cli.usage". */
export function port(command: string, value: string | undefined, option: string): number | undefined {
    if (value === undefined) return undefined;
    const number = Number(value);
    if (!/^\d+$/.test(value) || number > 65535)
        throw usage(command, `${option} takes a port from 0 to 65535, not "${value}"`);
    return number;
}
