/**
 * The laptop as a WebContainer: Node.js inside the browser, a service of StackBlitz. The package only opens a frame of
 * stackblitz.com, which loads the rest; one document alone may do that (`laptopHeaders` in src/hosting/server/security/headers.ts).
 */
import type { WebContainer } from "@webcontainer/api";
import { delay, limited } from "../../shared/async/abort";
import { asDrydockError, DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";
import type { Laptop } from "./node-runtime";

/** Milliseconds. The frame loads several megabytes, and tells nobody if it cannot. */
const START_LIMIT = 60_000;

/** Milliseconds. The exit status and the last output come by separate channels, in any order. */
const OUTPUT_LIMIT = 2_000;

/** Rejects with "laptop.not-isolated", "laptop.no-answer" or "laptop.not-started". A document can have one at a time. */
export async function openWebContainer(): Promise<Laptop> {
    if (!crossOriginIsolated)
        throw new DrydockError(
            "laptop.not-isolated",
            msg(
                "The browser does not isolate this page from others (cross-origin isolation), and its Node.js needs that.",
            ),
            msg(
                "Close this tab and continue: the lesson does not need it. Whoever hosts Drydock can enable it with https and the headers Cross-Origin-Opener-Policy and Cross-Origin-Embedder-Policy, which some static hosts cannot send.",
            ),
        );
    const late = () =>
        new DrydockError(
            "laptop.no-answer",
            msg("stackblitz.com has not answered for {seconds, plural, one {# second} other {# seconds}}.", {
                seconds: START_LIMIT / 1000,
            }),
            msg(
                "Check that this computer has internet access, and that neither a filter nor a cookie blocker stops stackblitz.com.",
            ),
        );
    try {
        return await limited(start, { milliseconds: START_LIMIT, late });
    } catch (thrown) {
        throw asDrydockError(
            thrown,
            "laptop.not-started",
            msg("Node.js did not start in this browser."),
            msg("Reload the page."),
        );
    }
}

async function start(): Promise<Laptop> {
    const { WebContainer } = await import("@webcontainer/api");
    const container = await WebContainer.boot();
    let version = "";
    await run(container, "node", ["--version"], text => (version += text));
    return {
        node: version.trim(),
        put: files => container.mount(files),
        run: (program, parameters, print) => run(container, program, parameters, print),
    };
}

async function run(container: WebContainer, ...[program, parameters, print]: Parameters<Laptop["run"]>) {
    const { output, exit } = await container.spawn(program, [...parameters]);
    const printed = output.pipeTo(new WritableStream({ write: print }));
    const status = await exit;
    await Promise.race([printed, delay(OUTPUT_LIMIT)]);
    return status;
}
