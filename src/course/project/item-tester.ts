/** Tests one item of a rubric after the other, and tells a failure from a result that proves nothing. */
import { isBusy } from "../../machine/busy";
import type { Guest } from "../../machine/guest/guest";
import { isSandboxBusy } from "../../machine/guest/sandbox-busy";
import { standInText } from "../../shared/domain/missing-image";
import { DrydockError } from "../../shared/errors";
import { msg, sentences, type Translatable } from "../../shared/i18n/message";
import type { SuiteReport } from "../checks/check";
import { tooNewNote } from "../checks/explain/too-new";
import { REPLY_LIMIT } from "../checks/limits";
import { textsOf } from "../checks/outcome";
import { filesOf } from "../format/file-tree";
import type { Lesson, Step, Suite } from "../format/lesson";
import { usesSuite } from "../format/parse/suite";
import type { Scene } from "../format/setup";
import { checkInTime } from "../runner/check-in-time";
import { setScene, type SceneFailure, type SceneGuest } from "../runner/setup";
import { createStepChecker } from "../runner/step-checker";
import { WORKSPACE } from "../workspace/workspace";
import { idleProbeOf, IdleWatch } from "./idle-watch";
import type { RequestWatch } from "./request-watch";
import { result, type ShownItem } from "./results";
import { layIn, type ProjectFiles } from "./submitted-files";
import type { SuiteContainer } from "./suite/suite-container";

/** An item that took this long, and leaves the machine busy for so many seconds, may have failed only by being slow. */
const SLOW = { milliseconds: 10_000, busySeconds: 5 };

const TOO_SLOW = msg("The machine was still busy, so it may have been too slow.");

export class ItemTester {
    suite: SuiteContainer | undefined;
    suiteReport: SuiteReport | undefined;
    /** Why the suite's failures prove nothing. */
    #suiteDoubt: Translatable | undefined;
    readonly #checker = createStepChecker({ suiteReport: () => this.suiteReport });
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
    async setUp({ prepare, start, requires }: Lesson, files: ProjectFiles, suite: Suite | undefined): Promise<void> {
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
        if (suite)
            this.suite = await (
                await import("./suite/suite-container")
            ).SuiteContainer.start(guest.agent, suite, signal);
        await layIn(guest.agent, files, signal);
        this.requests.beginSubmission(requires.images);
        this.#checker.attach(guest);
    }

    async test(item: Step): Promise<ShownItem> {
        const began = performance.now();
        const ended = new AbortController();
        const idle = new IdleWatch(idleProbeOf(this.guest), () => this.requests.isDownloading, ended.signal);
        const { timeout, isOfSuite, ...found } = await this.#run(item).finally(() => ended.abort());
        if (found.status === "passed") this.requests.forgetMissingImage();
        if (found.status !== "failed") return found;
        const { obstacle, substitute } = this.requests;
        const isTooSlow = async (): Promise<boolean> =>
            timeout === undefined
                ? !this.native && performance.now() - began >= SLOW.milliseconds && (await this.#staysBusy())
                : !idle.wasIdle(timeout);
        const doubt =
            (isOfSuite ? this.#suiteDoubt : obstacle) ??
            (substitute && standInText(substitute)) ??
            (!isOfSuite && (await isTooSlow()) ? TOO_SLOW : undefined);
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
    async #run(item: Step): Promise<ShownItem & { timeout?: number | undefined; isOfSuite?: boolean }> {
        const failure = await this.#set(item.prepare);
        if (failure) {
            const { act, message, text = message, output, hasExited, timeout } = failure;
            const what =
                act.kind === "run"
                    ? msg("`{command}` failed.", { command: act.command })
                    : msg("{path} could not be written.", { path: act.path });
            return { ...result(hasExited || timeout ? "failed" : "review", sentences(what, text), output), timeout };
        }
        if (usesSuite(item)) this.suiteReport ??= await this.#runSuite(this.suite!);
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
        return {
            ...result("failed", textsOf(first).message, first.excerpt),
            timeout: timeouts[first.code],
            isOfSuite: first.code.startsWith("test."),
        };
    }

    /** The report does not say when a test ran, so what may have hindered one puts all failures in doubt. */
    async #runSuite(suite: SuiteContainer): Promise<SuiteReport> {
        const report = await suite.run(this.signal);
        const { requests, guest, signal } = this;
        if (report.tests.every(({ outcome }) => outcome === "passed")) return report;
        const { missingImage } = requests;
        const isBuilt =
            missingImage &&
            (await guest.agent.exec(["docker", "image", "inspect", missingImage], { signal })).code === 0;
        if (isBuilt) requests.forgetMissingImage();
        this.#suiteDoubt = requests.obstacle ?? (!this.native && (await this.#staysBusy()) ? TOO_SLOW : undefined);
        return report;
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
