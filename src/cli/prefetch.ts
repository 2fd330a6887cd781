/** The option `--prefetch` of `serve` and `class`. */
import { usage } from "../shared/node/usage";

/** Mbit/s: meant to leave most of one access point free. */
const DEFAULT_RATE = 40;

export const prefetchFlags = { prefetch: { type: "string" } } as const;

export const prefetchHelp = `  --prefetch MBITS  pages fetch what their open lesson needs, to finish it without the server. This limits all of them
                    together, in Mbit/s (default ${DEFAULT_RATE}); 0 turns it off`;

/** Throws "cli.usage". */
export function prefetchRate(command: string, { prefetch }: { prefetch?: string | undefined }): number {
    if (prefetch === undefined) return DEFAULT_RATE;
    if (!/^\d{1,6}$/.test(prefetch)) throw usage(command, "--prefetch takes a whole number of Mbit/s, or 0 for off");
    return Number(prefetch);
}
