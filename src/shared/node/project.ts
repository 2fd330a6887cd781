import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { DrydockError } from "../errors";

/** The folder that holds package.json. */
export const root = resolve(import.meta.dirname, "../../..");

export const projectVersion = (): string =>
    (JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { version: string }).version;

/**
 * False for an installed package, which comes with its page built, has no tests and no development tools, and is never
 * written to. npm packs no lock file.
 */
export const isCheckout = existsSync(join(root, "package-lock.json"));

/** Throws "cli.needs-checkout" in an installed package. `what` begins the sentence. */
export function requireCheckout(what: string, advice = "Clone Drydock's repository and run it there."): void {
    if (!isCheckout)
        throw new DrydockError(
            "cli.needs-checkout",
            `${what} needs a checkout of Drydock; this is an installed package.`,
            advice,
        );
}
