/** Tests a project's files in a fresh machine. The page, `check`, `solve`, `grades` and class servers all do it here. */
import { isBusy } from "../../machine/busy";
import { tooNewNote } from "../checks/explain/too-new";
import type { Guest } from "../../machine/guest/guest";
import { isSandboxBusy } from "../../machine/guest/sandbox-busy";
import { abortable } from "../../shared/async/abort";
import { standInText, type StandIn } from "../../shared/domain/missing-image";
import { DrydockError, textWithAdviceOf } from "../../shared/errors";
import { plainText } from "../../shared/text/plain-text";
import { authored, msg, sentences, type Translatable } from "../../shared/i18n/message";
import { inEnglish } from "../../shared/i18n/translate";
import { REPLY_LIMIT } from "../checks/limits";
import { textsOf } from "../checks/outcome";
import { filesOf } from "../format/file-tree";
import type { Lesson, Step } from "../format/lesson";
import type { Scene } from "../format/setup";
import { checkInTime } from "../runner/check-in-time";
import { setScene, type SceneFailure, type SceneGuest } from "../runner/setup";
import { createStepChecker } from "../runner/step-checker";
import { WORKSPACE } from "../workspace/workspace";
import { guardMachine } from "./escape-guard";
import { idleProbeOf, IdleWatch } from "./idle-watch";
import { RequestWatch } from "./request-watch";
import type { ItemResult, RubricRun, ShownItem, ShownRun } from "./results";
import { layIn, type ProjectFiles } from "./submitted-files";

export interface RubricOptions {
    /** When it aborts, the remaining items need review, with its reason. */
    signal: AbortSignal;
    /** The one that the guest's internet goes through. */
    requests?: RequestWatch;
    /** The guest shares this computer's kernel and its CPU counters, which say nothing about whether it is busy. */
    native?: boolean | undefined;
    /** Called before each item, with the results so far. */
    onItem?: ((item: Step, items: ShownRun["items"]) => void) | undefined;
    /** A student reads the results in the page. Otherwise they are only English, as staff and programs store them. */
    withTexts?: boolean;
}

/** Characters. */
const [LONGEST_REASON, LONGEST_LOG] = [600, 4_000];

/** An item that took this long, and leaves the machine busy for so many seconds, may have failed only by being slow. */
const SLOW = { milliseconds: 10_000, busySeconds: 5 };

/** The items that a run has a result for, in order. */
export const testedItems = ({ steps }: Pick<Lesson, "steps">): Step[] =>
    steps.filter(step => !step.manual && (!step.hiddenItem || step.revealed));

/** Every item needs review for this reason, unless it has a result already. */
function unfinishedItems(lesson: Lesson, reason: unknown, items: ShownRun["items"]): ShownRun["items"] {
    const why = textWithAdviceOf(reason);
    const all = testedItems(lesson).map(
        step => [step.id, items[step.id] ?? titled(step, result("review", why))] as const,
    );
    return Object.fromEntries(all);
}

const englishItems = (items: ShownRun["items"]): RubricRun["items"] =>
    Object.fromEntries(Object.entries(items).map(([id, { text: _text, ...item }]) => [id, item]));

/** Never rejects. `guest` must be fresh, and is of no use afterwards. */
export async function runRubric(
    lesson: Lesson,
    files: ProjectFiles,
    guest: Guest,
    { signal: outer, requests = new RequestWatch(), native = false, onItem, withTexts = false }: RubricOptions,
): Promise<ShownRun> {
    const ended = new AbortController();
    const signal = AbortSignal.any([outer, ended.signal]);
    const tester = new ItemTester(guest, requests, signal, native);
    const items: ShownRun["items"] = {};
    const runOf = (found: ShownRun["items"]): ShownRun => {
        const notes = requests.notes.map(note => inEnglish(note));
        return withTexts ? { items: found, notes, noteTexts: requests.notes } : { items: englishItems(found), notes };
    };
    let escape: DrydockError | undefined;
    const onEscape = (why: Translatable): void =>
        ended.abort((escape = new DrydockError("project.escape", why, msg("So no result of this run counts."))));
    const runAll = async (): Promise<void> => {
        await tester.setUp(lesson, files);
        await guardMachine(guest.agent, signal, onEscape);
        // an item that passed on a substitute still lets those that need it run, so that staff see what they say
        const outcomes: RubricRun["items"] = {};
        for (const step of testedItems(lesson)) {
            onItem?.(step, runOf({ ...items }).items);
            const item = step.revealed ?? step;
            const found = blocked(item, lesson, outcomes) ?? (await tester.test(item));
            signal.throwIfAborted();
            outcomes[step.id] = found;
            // images and containers stay, so a substitute puts every later pass in doubt too
            const substitute = found.status === "passed" && requests.substitute;
            items[step.id] = titled(step, substitute ? passedOn(substitute) : found);
        }
    };
    try {
        await abortable(runAll(), signal);
        return runOf(items);
    } catch (thrown) {
        return runOf(unfinishedItems(lesson, escape ?? thrown, escape ? {} : items));
    } finally {
        ended.abort();
    }
}

const titled = ({ revealed }: Step, found: ShownItem): ShownItem =>
    revealed ? { ...found, title: revealed.title } : found;

/** Part of the reason and the log comes from the student's programs, and goes to an instructor's terminal. */
function result(status: ItemResult["status"], text: Translatable, log = ""): ShownItem {
    const english = inEnglish(text);
    const why = plainText(english).slice(0, LONGEST_REASON);
    return {
        status,
        why,
        ...(why === english && { text }),
        ...(log && { log: plainText(log).slice(-LONGEST_LOG) }),
    };
}

const passedOn = (substitute: StandIn): ShownItem =>
    result(
        "review",
        sentences(standInText(substitute), msg("The test passed, but may fail with the version that was asked for.")),
    );

/** The result of an item that cannot run. It names a hidden item by the title that the feedback gives it. */
export function blocked({ needs }: Step, { steps }: Lesson, items: RubricRun["items"]): ShownItem | undefined {
    const unmet = steps
        .map(step => step.revealed ?? step)
        .filter(({ id }) => needs.includes(id) && items[id]?.status !== "passed");
    const failed = unmet.find(({ id }) => items[id]?.status !== "review");
    if (failed)
        return result("not-run", msg('It needs "{item}", which did not pass.', { item: authored(failed.title) }));
    return (
        unmet[0] && result("review", msg('It needs "{item}", which needs review.', { item: authored(unmet[0].title) }))
    );
}

class ItemTester {
    readonly #checker = createStepChecker();
    readonly #sceneGuest: SceneGuest;

    constructor(
        private readonly guest: Guest,
        private readonly requests: RequestWatch,
        private readonly signal: AbortSignal,
        private readonly native: boolean,
    ) {
        const { agent } = guest;
        this.#sceneGuest = { agent, write: (path, content) => agent.files.write(`${WORKSPACE}/${path}`, content) };
    }

    /** The project's own setup sees the starter files, so no submission can make it fail. */
    async setUp({ prepare, start, requires }: Lesson, files: ProjectFiles): Promise<void> {
        const { guest, signal } = this;
        await guest.engineReady(signal);
        if (prepare) await layIn(guest.agent, filesOf(start), signal);
        const failure = await this.#set(prepare);
        if (failure)
            throw new DrydockError(
                "project.setup-failed",
                msg("The project's own setup failed: {reason} {output}", {
                    reason: failure.text ?? failure.message,
                    output: failure.output.slice(-300),
                }),
                msg("Its author can check it with `solve`."),
            );
        await layIn(guest.agent, files, signal);
        this.requests.beginSubmission(requires.images);
        this.#checker.attach(guest);
    }

    async test(item: Step): Promise<ShownItem> {
        const began = performance.now();
        const ended = new AbortController();
        const idle = new IdleWatch(idleProbeOf(this.guest), () => this.requests.isDownloading, ended.signal);
        const { timeout, ...found } = await this.#run(item).finally(() => ended.abort());
        if (found.status === "passed") this.requests.forgetMissingImage();
        if (found.status !== "failed") return found;
        const { obstacle, substitute } = this.requests;
        const isTooSlow = async (): Promise<boolean> =>
            timeout === undefined
                ? !this.native && performance.now() - began >= SLOW.milliseconds && (await this.#staysBusy())
                : !idle.wasIdle(timeout);
        const doubt =
            obstacle ??
            (substitute && standInText(substitute)) ??
            ((await isTooSlow()) ? msg("The machine was still busy, so it may have been too slow.") : undefined);
        return doubt
            ? result(
                  "review",
                  sentences(doubt, msg("The test said: {reason}", { reason: found.text ?? found.why ?? "" })),
                  found.log,
              )
            : this.#withVersions(found);
    }

    async #withVersions(failed: ShownItem): Promise<ShownItem> {
        const note = await tooNewNote(this.guest.agent, failed.log ?? "");
        return note ? result("failed", sentences(failed.text ?? failed.why, note), failed.log) : failed;
    }

    /** `timeout`: the milliseconds for which it waited in vain, if it failed by that. */
    async #run(item: Step): Promise<ShownItem & { timeout?: number | undefined }> {
        const failure = await this.#set(item.prepare);
        if (failure) {
            const { act, message, text = message, output, hasExited, timeout } = failure;
            const what =
                act.kind === "run"
                    ? msg("`{command}` failed.", { command: act.command })
                    : msg("{path} could not be written.", { path: act.path });
            return { ...result(hasExited || timeout ? "failed" : "review", sentences(what, text), output), timeout };
        }
        const observed = { commands: [], answers: new Map<string, string>(), began: 0 };
        const results = await checkInTime(this.#checker.check, item, observed, {
            signal: this.signal,
            stopAtFailure: true,
        });
        const { result: first, milliseconds } = results.find(one => one.result.status !== "pass") ?? {};
        if (!first) return { status: "passed" };
        if (first.status !== "fail" || first.code === "script.cannot-start")
            return result("review", textsOf(first).message, first.status === "fail" ? first.excerpt : "");
        const timeouts: Record<string, number | undefined> = {
            "http.timeout": REPLY_LIMIT,
            "script.timeout": milliseconds,
        };
        return { ...result("failed", textsOf(first).message, first.excerpt), timeout: timeouts[first.code] };
    }

    async #set(scene: Scene | undefined): Promise<SceneFailure | undefined> {
        return scene && setScene(scene, this.#sceneGuest, { signal: this.signal });
    }

    async #staysBusy(): Promise<boolean> {
        const { machine, agent } = this.guest;
        for (let second = 0; second < SLOW.busySeconds; second++)
            if (!(await (machine.tuning ? isBusy(machine.tuning) : isSandboxBusy(agent)))) return false;
        return true;
    }
}
