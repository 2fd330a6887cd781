/** `npm run drydock -- serve` */
import { parseArgs } from "node:util";
import { DrydockError, messageOf } from "../../shared/errors";
import { isLoopbackHost } from "../../shared/domain/loopback";
import type { Command } from "../command";
import { openRelays } from "../internet";
import { mirrorFlags, mirrorHelp, mirrorSettings, openMirror } from "../mirror";
import { port } from "../port";
import { Builder } from "../build/builder";
import type { BackgroundWork } from "../build/pack-builds";
import { openServedImage, type ServedImage } from "../build/served-image";
import { servedMirror } from "../../hosting/mirror/route";
import { RelayEndpoint } from "../../hosting/relay/endpoint";
import type { Origins } from "../../hosting/server/security/headers";
import { ensurePage } from "../../hosting/server/page";
import { projectVersion, requireCheckout } from "../../shared/node/project";
import { interrupted } from "../../shared/node/interrupted";
import { usage } from "../../shared/node/usage";
import { secondOriginFlags, secondOriginOf } from "../../hosting/server/security/second-origin";
import { type RunningServer, startServer } from "../../hosting/server/server";
import { classAccessAt } from "../../classroom/server/remote-access";
import { linkAccess } from "../../hosting/sandboxes/gateway/link-access";
import type { Access, SandboxService } from "../../hosting/sandboxes/service";
import { sandboxServerFlags, sandboxServerHelp, sandboxSettings } from "../sandboxes";
import { linkSecret, openSandboxes } from "../served-sandboxes";
import { wslAdvice } from "../../shared/node/wsl";
import { publishFlags, publishHelp, publishSettings } from "../publishing/options";
import { openPublished } from "../publishing/served";
import { prefetchFlags, prefetchHelp, prefetchRate } from "../prefetch";
import { withPrefetch } from "../../hosting/prefetch/route";

const help = `npm run drydock -- serve [--course FOLDER]… [--port N] [--preview-port N] [--host ADDRESS] [--mirror] [--internet] [--dev] [--json]
    [--only ID]… [--page-origin URL --preview-origin URL… [--allow-same-site]] [--sandboxes docker|kubernetes]

Serves the page and the current VM image, and the earlier bases on which students' checkpoints resume. If the image was built here, a
pack that it lacks is built when a lesson or a pull needs it.

What the guest serves must neither run with the page's rights nor see anybody's cookies. On localhost the preview therefore has a
port and a host name of its own, preview.localhost. At any other address it runs in a sandboxed frame, with scripts, forms,
cookies and WebSockets, but without workers, IndexedDB or a tab of its own. A second origin lifts those limits.

  --course FOLDER   serve the course in this folder (anywhere, laid out like lessons/) beside Drydock's own; may be repeated.
                    What its author changes is there when the page is loaded again
${publishHelp}
  --port N          the page's port (default 5173, or the next free pair)
  --preview-port N  the preview's port (default: the page's plus one)
  --host ADDRESS    where to listen (default localhost; 0.0.0.0 for a classroom)
${prefetchHelp}, as is the default without --host
  --dev             Vite's development server instead of the built page
  --json            print {"url", "previewUrl"} on one line

${mirrorHelp}

${sandboxServerHelp}
  --sandbox-class URL      be a further gateway for the students of the class server at URL. Otherwise, whoever has the printed
                           link ("sandboxUrl" in --json) gets a sandbox; DRYDOCK_SANDBOX_SECRET sets its secret

A second origin, behind an https proxy that passes the Host header on:

  --page-origin URL     where students open the page; the proxy forwards it to --port
  --preview-origin URL  where their pages run; the proxy forwards it to --preview-port. It must be on another domain than the
                        page. Up to four: the preview moves to the next one when a page loops for ever
  --allow-same-site     accept a preview origin under the page's domain. Safe only if nothing under that domain uses cookies

On plain http from another computer, work is saved in the browser's smaller storage.`;

/** `offersMirror`: without --mirror, a server on loopback lets its page offer it. Throws "cli.usage". */
export function serveOptions(argv: string[], { offersMirror = false } = {}) {
    try {
        const { values } = parseArgs({
            args: argv,
            options: {
                course: { type: "string", multiple: true },
                port: { type: "string" },
                "preview-port": { type: "string" },
                host: { type: "string" },
                dev: { type: "boolean" },
                json: { type: "boolean" },
                ...secondOriginFlags,
                ...publishFlags,
                ...prefetchFlags,
                ...mirrorFlags,
                ...sandboxServerFlags,
                "sandbox-class": { type: "string" },
            },
        });
        const sandboxClass = values["sandbox-class"];
        if (
            sandboxClass !== undefined &&
            !(values.sandboxes && /^https?:/.test(sandboxClass) && URL.canParse(sandboxClass))
        )
            throw usage("serve", "--sandbox-class takes the URL of a class server, and needs --sandboxes");
        if (values.dev && values.only) throw usage("serve", "--only needs the built page, so leave out --dev");
        const isOnLoopback = isLoopbackHost(values.host ?? "localhost") && !values["page-origin"];
        const isLocal = isOnLoopback && !values.sandboxes;
        return {
            courses: values.course ?? [],
            publish: publishSettings(values),
            // without --host, the browser is on this computer
            prefetch: values.dev || (values.host ?? values.prefetch) === undefined ? 0 : prefetchRate("serve", values),
            port: port("serve", values.port, "--port"),
            previewPort: port("serve", values["preview-port"], "--preview-port"),
            secondOrigin: secondOriginOf(values),
            mirror: mirrorSettings("serve", values, offersMirror && isLocal),
            isOnLoopback,
            sandboxes: sandboxSettings("serve", values),
            sandboxClass,
            host: values.host,
            dev: values.dev ?? false,
            json: values.json ?? false,
        };
    } catch (thrown) {
        throw thrown instanceof DrydockError ? thrown : usage("serve", messageOf(thrown).replace(/\.$/, ""));
    }
}

export const serve: Command = {
    name: "serve",
    summary: "serve the page, the VM image and the preview",
    help,
    run: async argv => serveUntilInterrupted(serveOptions(argv), { open: () => openServedImage(new Builder()) }),
};

/** How a server gets its image. `first` and `open` run while the page is being built. */
interface ImageSteps {
    /** May make another image current, so it runs before the lessons to publish are chosen. */
    first?: (() => Promise<void>) | undefined;
    open: () => Promise<ServedImage>;
    /** What to build once the address is printed and the image is there. */
    background?: () => Promise<BackgroundWork>;
}

export async function serveUntilInterrupted(
    options: ReturnType<typeof serveOptions>,
    { first, open, background }: ImageSteps,
): Promise<number> {
    if (options.dev) requireCheckout("--dev");
    const ended = new AbortController();
    const page = options.dev ? undefined : ensurePage({ signal: ended.signal });
    page?.catch(() => undefined); // it is awaited below, unless something else fails first
    let image: ServedImage | undefined;
    let sandboxes: SandboxService | undefined;
    try {
        await first?.();
        const published = await openPublished(options.courses, options.publish);
        image = await open();
        const development = options.dev ? await (await import("../../hosting/server/develop")).develop() : undefined;
        const dist = development?.dist ?? (await page!);
        const mirror = await openMirror(options.mirror);
        const relays = await openRelays(options.mirror);
        const relay = relays && new RelayEndpoint(relays);
        if (relay && !options.isOnLoopback)
            console.error("WHOEVER REACHES THIS SERVER CAN USE IT AS A PROXY to those ports.");
        const admission = options.sandboxes && (await admissionOf(options));
        sandboxes = await openSandboxes(options.sandboxes, {
            courses: options.courses,
            mirror,
            relays,
            packs: image.options.packs,
        });
        const served = await published({
            ...image.options,
            ...servedMirror(mirror, options.mirror?.isPersonal),
            port: options.port,
            previewPort: options.previewPort,
            secondOrigin: options.secondOrigin,
            host: options.host,
            dist,
            version: projectVersion(),
            middleware: development?.middleware,
        });
        const withSandboxes = sandboxes?.serve(served, admission!.access) ?? served;
        const access = {
            isPersonal: options.isOnLoopback,
            addresses: options.secondOrigin && [options.secondOrigin.page],
        };
        const server = await startServer(
            withPrefetch(relay?.serve(withSandboxes, access) ?? withSandboxes, options.prefetch),
        );
        announce(server, options.json, options.secondOrigin, admission?.secret);
        if (options.host === "0.0.0.0" || options.host === "::")
            for (const line of wslAdvice(server.url)) console.error(`  ${line}`);
        if (image.options.isImagePending?.() && !image.hasFailed())
            console.error("  You can read the lessons now. The page starts the VM when its image is built.\n");
        if (background) void image.buildInBackground(background);
        await interrupted();
        mirror?.close();
        relay?.close();
        const status = image.hasFailed() ? 1 : 0;
        // at once: Ctrl-C ends the builds too, and that is no failure
        await Promise.all([image.close(), sandboxes?.close(), server.close()]);
        await development?.close();
        return status;
    } catch (thrown) {
        ended.abort();
        await Promise.all([image?.close(), sandboxes?.close()]);
        throw thrown;
    }
}

/** Who gets a sandbox. `secret`: the link's, unless a class decides. */
async function admissionOf({
    sandboxClass,
    secondOrigin,
}: ReturnType<typeof serveOptions>): Promise<{ access: Access; secret?: string }> {
    const addresses = secondOrigin ? [secondOrigin.page] : [];
    if (sandboxClass !== undefined) return { access: { ...classAccessAt(sandboxClass), addresses } };
    const secret = await linkSecret();
    return { access: linkAccess(secret, addresses), secret };
}

function announce(
    { url, previewUrl }: RunningServer,
    json: boolean,
    second: Origins | undefined,
    secret?: string,
): void {
    const sandboxUrl = secret && new URL(`?sandbox=${secret}`, second?.page ?? url).href;
    if (json) return console.log(JSON.stringify({ url, previewUrl, sandboxUrl }));
    console.log(`\n  Drydock is at  ${url}\n  Press Ctrl-C to stop it. (The preview is at ${previewUrl}.)\n`);
    if (sandboxUrl) console.log(`  Whoever opens this link gets a sandbox:\n  ${sandboxUrl}\n`);
    if (!second) return;
    console.log(`  Have the proxy forward ${second.page} to port ${new URL(url).port || 80},`);
    console.log(`  and ${second.previews.join(", ")} to port ${new URL(previewUrl).port || 80}.\n`);
}
