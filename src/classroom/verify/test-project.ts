/** Runs a project's tests on one submission, in a machine of its own. */
import type { SandboxRouter, StartSandbox } from "../../authoring/solve/sandbox-router";
import type { Lesson } from "../../course/format/lesson";
import { RequestWatch } from "../../course/project/request-watch";
import type { RubricRun } from "../../course/project/results";
import { runRubric, type RubricOptions } from "../../course/project/run-rubric";
import type { ProjectFiles } from "../../course/project/submitted-files";
import type { HeadlessOptions } from "../../image/headless/headless";
import type { Relay } from "../../sandbox/relay/relay";
import { DrydockError } from "../../shared/errors";
import { english } from "../../shared/i18n/translate";
import { openContained } from "./contained-guest";

export interface TestOptions
    extends Pick<HeadlessOptions, "mirror" | "buildPack">, Pick<RubricOptions, "onItem" | "onSuiteReport"> {
    /** Without it, the tests run in the VM. */
    sandboxes?: SandboxRouter | undefined;
    /** Gives each run internet access. */
    relays?: { client(): Relay } | undefined;
    milliseconds: number;
    signal?: AbortSignal;
}

/** Rejects only if the machine does not start. */
export function testProject(
    lesson: Lesson,
    files: ProjectFiles,
    { sandboxes, milliseconds, signal: outer, onItem, onSuiteReport, relays, ...internet }: TestOptions,
): Promise<RubricRun> {
    async function run(startSandbox?: StartSandbox): Promise<RubricRun> {
        const timeout = new AbortController();
        const late = new DrydockError(
            "project.timeout",
            `The tests did not finish within ${english("{count} {count, plural, one {minute} other {minutes}}", { count: milliseconds / 60_000 })}.`,
            "Review it by hand, or raise --time-limit.",
        );
        const timer = setTimeout(() => timeout.abort(late), milliseconds);
        const requests = new RequestWatch();
        try {
            const limit = AbortSignal.any([timeout.signal, ...(outer ? [outer] : [])]);
            const { guest, signal, close } = await openContained(lesson, limit, startSandbox, {
                ...internet,
                mirrorBefore: internet.mirror && "catalogue",
                watch: requests.watch,
                relay: relays?.client(),
                followRelay: relay => requests.follow(relay),
            });
            const found = await runRubric(lesson, files, guest, { signal, requests, onItem, onSuiteReport }).finally(
                close,
            );
            return { ...found, ...(requests.internet && { internet: requests.internet }) };
        } finally {
            clearTimeout(timer);
        }
    }
    return sandboxes ? sandboxes.run({ onSandboxes: run, inVm: () => run() }) : run();
}
