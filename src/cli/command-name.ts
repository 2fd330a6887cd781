/**
 * Messages and help texts in every layer name the command as a checkout has it. For those who start Drydock in another
 * way, it is replaced on its way out, so that they can paste what they read.
 */
import { join } from "node:path";
import { isCheckout, root } from "../shared/node/project";

const IN_CHECKOUT = "npm run drydock --";

/** What the person typed before the command's name. */
export function typedCommand(
    env = process.env,
    installedAt = isCheckout ? undefined : root,
    platform = process.platform,
): string {
    // PowerShell prefers npm's .ps1 wrappers, which can drop `--` and with it our options (npm/cli#7375, #9353).
    const ending = platform === "win32" ? ".cmd" : "";
    if (installedAt === undefined) return `npm${ending} run drydock --`;
    // Only where it is the project's own dependency: elsewhere npx would fetch a stranger's package of this name.
    const isDependency = installedAt === join(env.npm_config_local_prefix ?? "", "node_modules", "drydock");
    return isDependency ? `npx${ending} drydock` : `drydock${ending}`;
}

/** Bytes pass unchanged: they are a guest's output. */
export function printCommandAs(
    typed: string,
    streams: readonly NodeJS.WritableStream[] = [process.stdout, process.stderr],
): void {
    if (typed === IN_CHECKOUT) return;
    for (const stream of streams) {
        const write = stream.write.bind(stream) as (chunk: unknown, ...rest: unknown[]) => boolean;
        stream.write = (chunk: unknown, ...rest: unknown[]) =>
            write(typeof chunk === "string" ? chunk.replaceAll(IN_CHECKOUT, () => typed) : chunk, ...rest);
    }
}
