/** Starts the sandbox that a host page has asked for, and answers that page. */
import "../../ui/theme.css";
import { mount } from "svelte";
import * as v from "valibot";
import { lessonTranslations } from "../../ui/translation/lesson-translations.svelte";
import { list, msg, type Translatable } from "../../../shared/i18n/message";
import { deferred } from "../../../shared/async/deferred";
import { siteUrl } from "../../../shared/browser/site";
import { asDrydockError, DrydockError, messageOf, translateError } from "../../../shared/errors";
import { Store } from "../../../shared/state/store";
import { KeptValues } from "../../../shared/storage/saved-values";
import type { SandboxError } from "../../embed/api";
import type { FromFrame, Setup } from "../../embed/protocol";
import { reached } from "../../ui/common/reached";
import { Settings } from "../../ui/common/settings.svelte";
import EmbeddedSandbox from "../../ui/embed/EmbeddedSandbox.svelte";
import { language } from "../../ui/translation/language.svelte";
import { allowTranslation } from "../../ui/translation/page-translation";
import { Lessons, type FetchFile } from "../courses/lessons";
import { missingFeatures } from "../startup/browser-features";
import { readConfig } from "../startup/config";
import { startMachine } from "../startup/starting";
import { followTheme } from "../theme";
import { admit } from "./admission";
import { compose, lessonUrl, type Parts } from "./compose";
import { reachLastStep } from "./earlier-steps";
import { embeddedLesson } from "./embedded-lesson";
import { reportEvents } from "./events";
import { languageIn, parseRequest, parseSetup } from "./messages";
import { busy, MOST_WAITING, perform } from "./requests";

type Post = (message: FromFrame) => void;

/** Every reader gets the same variant of a lesson. */
const SEED = "embedded";

const envelope = v.object({ id: v.number(), request: v.unknown() });

function describe(thrown: unknown): SandboxError {
    const error = asDrydockError(thrown, "embed.failed", messageOf(thrown), msg("Start it again."));
    return { code: error.code, ...translateError(error) };
}

/** `origin`: the host page's, as the browser reports it. `connect`: its first message. */
export async function serveHost(port: MessagePort, origin: string, connect: unknown): Promise<void> {
    const post: Post = message => port.postMessage(message);
    const failed = new AbortController();
    const fail = (thrown: unknown): void => {
        if (failed.signal.aborted) return;
        failed.abort(thrown);
        post({ kind: "event", name: "drydock-error", detail: describe(thrown) });
        port.close();
    };
    try {
        const [response] = await Promise.all([
            fetch(siteUrl("config.json"), { cache: "no-store" }),
            language.prefer(languageIn(connect)).catch(console.warn),
        ]);
        // older versions of Firefox do not list the ancestors
        await admit(response.clone(), [origin, ...(location.ancestorOrigins ?? [])], location.origin);
        const setup = parseSetup(connect);
        const config = await readConfig(Promise.resolve(response));
        refuseUnready(config.imagePending);
        const settings = new Settings(new KeptValues(() => undefined));
        settings.chooseTheme(setup.theme);
        followTheme(settings);
        const fetchFile: FetchFile = path => fetch(siteUrl(path), { cache: "no-cache" });
        lessonTranslations.loadFrom(fetchFile);
        const lessons = new Lessons(SEED, fetchFile, config.playgrounds);
        const parts = await compose(await embeddedLesson(lessons, config, setup), config, settings);
        const ready = deferred<void>();
        answerRequests(port, parts, ready.promise);
        parts.session.subscribe(state => {
            if (state.kind === "failed") fail(state.error);
        });
        await start(parts, setup, post, failed.signal);
        reportEvents(parts, post);
        post({ kind: "event", name: "drydock-ready", detail: null });
        if (setup.command !== undefined) await perform(parts, { kind: "run", command: setup.command });
        ready.resolve();
    } catch (thrown) {
        fail(thrown);
    }
}

function refuseUnready(isImagePending: boolean | undefined): void {
    const missing = missingFeatures();
    if (missing.length > 0)
        throw new DrydockError(
            "embed.unsupported",
            msg("This browser lacks {features}.", { features: list(missing, "commas") }),
            msg("Use a current one."),
        );
    if (isImagePending)
        throw new DrydockError(
            "embed.no-image",
            msg("The site is still building its VM image."),
            msg("Try again in a few minutes."),
        );
}

/** Shows the panes, and resolves when the reader can begin. */
async function start(parts: Parts, setup: Setup, post: Post, signal: AbortSignal): Promise<void> {
    const { opened, session, workbench } = parts;
    const { lesson } = opened.engine.state;
    for (const [path, content] of setup.files) await opened.workspace.write(path, content);
    void session.start(startMachine(parts.createMachine()));

    const step = lesson.steps.at(-1);
    const preparing = new Store<Translatable | undefined>(
        lesson.steps.length > 1 ? msg("Preparing this step …") : undefined,
    );
    const editor = setup.editor || (step !== undefined && workbench.panes.isOpen("editor"));
    allowTranslation();
    mount(EmbeddedSandbox, {
        target: document.getElementById("app")!,
        props: {
            workbench,
            editor,
            preview: setup.preview,
            preparing,
            lessonUrl: lessonUrl(lesson.id, step?.id),
            onleave: () => post({ kind: "leave" }),
        },
    });
    workbench.start();
    const [first] = setup.files[0] ?? [];
    if (editor && first !== undefined) void workbench.editor.show(first, { quiet: true });

    await reached(session, state => state.kind === "ready" && state.docker, signal);
    const onStep = (number: number, count: number): void =>
        preparing.set(msg("Preparing this step: solving the earlier step {number} of {count} …", { number, count }));
    await reachLastStep(workbench, opened, onStep, signal);
    preparing.set(undefined);
    if (step) workbench.panes.showFirst();
}

function answerRequests(port: MessagePort, parts: Parts, ready: Promise<void>): void {
    const { workbench } = parts;
    let waiting = 0;
    /** A file is there before the command that was sent after it, even if the host page did not wait. */
    let written: Promise<unknown> = ready;
    const answer = async (sent: unknown): Promise<unknown> => {
        const request = parseRequest(sent);
        if (request.kind === "theme") return workbench.settings.chooseTheme(request.theme);
        if (request.kind === "focus") {
            // by now the reader may have moved on, and must keep the keys
            if (document.hasFocus() && workbench.playground) workbench.terminals.active?.focus();
            return undefined;
        }
        if (waiting >= MOST_WAITING) throw busy();
        waiting++;
        const result = written.then(() => perform(parts, request)).finally(() => waiting--);
        if (request.kind === "write") written = result.catch(() => undefined); // its sender gets the error
        return result;
    };
    const post: Post = message => port.postMessage(message);
    port.onmessage = ({ data }: MessageEvent<unknown>) => {
        if (!v.is(envelope, data)) return;
        answer(data.request).then(
            value => post({ kind: "result", id: data.id, value }),
            (thrown: unknown) => post({ kind: "refusal", id: data.id, error: describe(thrown) }),
        );
    };
}
