/** What the host page hears of the sandbox. */
import { translate } from "../../../shared/i18n/translate";
import { textsOf } from "../../../course/checks/outcome";
import { verdicts } from "../../../course/checks/runner/verdicts";
import type { StepState } from "../../../course/runner/runner";
import type { CheckResult } from "../../embed/api";
import type { SandboxEvent } from "../../embed/protocol";
import type { Parts } from "./compose";

export const checkResult = (state: StepState): CheckResult => ({
    passed: state.kind === "passed",
    results: verdicts(state.kind === "locked" ? [] : state.results).map(({ result }) => ({
        status: result.status,
        message: translate(textsOf(result).message),
    })),
});

const attemptsOf = (state: StepState): number => (state.kind === "locked" ? 0 : state.attempts);

/** For as long as the page lives. */
export function reportEvents({ opened, session }: Parts, post: (event: SandboxEvent) => void): void {
    opened.transcript.commands.listen(({ command, code, printed = "", terminal }) =>
        post({ kind: "event", name: "drydock-command", detail: { command, code, output: printed, terminal } }),
    );

    let published = new Set<number>();
    const reportPorts = (): void => {
        const now = new Set(session.ports.state.map(({ port }) => port));
        for (const port of now)
            if (!published.has(port)) post({ kind: "event", name: "drydock-port", detail: { port } });
        published = now;
    };
    session.ports.subscribe(reportPorts);
    reportPorts();

    const { engine } = opened;
    const step = engine.state.lesson.steps.at(-1);
    if (!step) return;
    let last = engine.state.steps[step.id]!;
    engine.subscribe(({ steps }) => {
        const now = steps[step.id]!;
        if (now.kind === "checking") return;
        const isNews = attemptsOf(now) > attemptsOf(last) || (now.kind === "passed" && last.kind !== "passed");
        last = now;
        if (isNews) post({ kind: "event", name: "drydock-check", detail: checkResult(now) });
    });
}
