/** Tests a project's files in a fresh machine. The page, `check`, `solve`, `grades` and class servers all do it here. */
import type { Guest } from "../../machine/guest/guest";
import { abortable } from "../../shared/async/abort";
import { standInText, type StandIn } from "../../shared/domain/missing-image";
import { DrydockError, textWithAdviceOf } from "../../shared/errors";
import { authored, msg, sentences, type Translatable } from "../../shared/i18n/message";
import { inEnglish } from "../../shared/i18n/translate";
import type { SuiteReport } from "../checks/check";
import type { Lesson, Step } from "../format/lesson";
import { usesSuite } from "../format/parse/suite";
import { escapeIn, guardMachine } from "./escape-guard";
import { ItemTester } from "./item-tester";
import { RequestWatch } from "./request-watch";
import { result, type RubricRun, type ShownItem, type ShownRun } from "./results";
import type { ProjectFiles } from "./submitted-files";

export interface RubricOptions {
    /** When it aborts, the remaining items need review, with its reason. */
    signal: AbortSignal;
    /** The one that the guest's internet goes through. */
    requests?: RequestWatch;
    /** The guest shares this computer's kernel and its CPU counters, which say nothing about whether it is busy. */
    native?: boolean | undefined;
    /** Called before each item, with the results so far. */
    onItem?: ((item: Step, items: ShownRun["items"]) => void) | undefined;
    onSuiteReport?: ((report: SuiteReport) => void) | undefined;
    /** A student reads the results in the page. Otherwise they are only English, as staff and programs store them. */
    withTexts?: boolean;
}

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
    {
        signal: outer,
        requests = new RequestWatch(),
        native = false,
        onItem,
        onSuiteReport,
        withTexts = false,
    }: RubricOptions,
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
        const inFiles = escapeIn(files);
        if (inFiles) onEscape(inFiles);
        signal.throwIfAborted();
        const hasTests = testedItems(lesson).some(step => usesSuite(step.revealed ?? step));
        await tester.setUp(lesson, files, hasTests ? lesson.suite : undefined);
        await guardMachine(guest.agent, signal, onEscape, tester.suite?.id);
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
        if (tester.suiteReport) onSuiteReport?.(tester.suiteReport);
        return runOf(items);
    } catch (thrown) {
        return runOf(unfinishedItems(lesson, escape ?? thrown, escape ? {} : items));
    } finally {
        ended.abort();
    }
}

const titled = ({ revealed }: Step, found: ShownItem): ShownItem =>
    revealed ? { ...found, title: revealed.title } : found;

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
