/** Brings a fresh VM to where the embedded step begins, by solving the steps that it needs. */
import type { Step } from "../../../course/format/lesson";
import { LESSON_SCENE } from "../../../course/runner/lesson-setups";
import { delay } from "../../../shared/async/abort";
import { DrydockError } from "../../../shared/errors";
import { msg, type Message } from "../../../shared/i18n/message";
import { reached } from "../../ui/common/reached";
import { applySolution, type SolutionHands } from "../../ui/lesson/apply-solution";
import type { Workbench } from "../../ui/workbench.svelte";
import type { LessonInHand } from "../lesson/open-lesson";

/** What a solution has started in the background may take a while to pass the step's checks. */
const CHECK_ATTEMPTS = 10;
const CHECK_PAUSE = 3_000;

const failure = (message: Message): DrydockError =>
    new DrydockError("embed.setup-failed", message, msg("Start it again."));

/** Resolves when the last step can be checked. `onStep`: before each earlier one. Rejects with "embed.setup-failed". */
export async function reachLastStep(
    workbench: Workbench,
    { engine, workspace, scenes }: LessonInHand,
    onStep: (number: number, count: number) => void,
    signal: AbortSignal,
): Promise<void> {
    const { lesson: view, commands } = workbench;
    const { lesson } = engine.state;
    const hands: SolutionHands = {
        save: (path, text) => workspace.write(path, text).then(() => true),
        run: async (command, signal, where) => {
            await Promise.all([commands.next(signal), workbench.run(command, where)]);
        },
        answer: (question, text) => view.answer(question, text),
    };
    const awaitSetup = async (place: string): Promise<void> => {
        await reached(scenes, states => !["waiting", "setting"].includes(states.get(place)?.kind ?? ""), signal);
        await scenes.calm(signal);
        signal.throwIfAborted();
        if (scenes.state.get(place)?.kind === "failed")
            throw failure(msg("The lesson could not be prepared: its setup failed."));
    };
    const solve = async (step: Step): Promise<void> => {
        await applySolution(lesson, step, hands, { signal });
        for (let attempt = 1; (await engine.check(step.id, signal)).kind !== "passed"; attempt++) {
            if (attempt === CHECK_ATTEMPTS) {
                const { title } = view.lesson.steps.find(({ id }) => id === step.id) ?? step;
                throw failure(
                    msg('The lesson could not be prepared: the earlier step "{title}" did not pass.', { title }),
                );
            }
            await delay(CHECK_PAUSE, signal);
        }
    };
    await awaitSetup(LESSON_SCENE);
    const count = lesson.steps.length - 1;
    for (const [index, step] of lesson.steps.entries()) {
        if (index < count) onStep(index + 1, count);
        view.choose(step.id);
        await awaitSetup(step.id);
        if (index < count) await solve(step);
    }
}
