/** Verifies the challenges of a class, several at a time. */
import pLimit from "p-limit";
import type { SandboxRouter, StartSandbox } from "../../authoring/solve/sandbox-router";
import type { Lesson } from "../../course/format/lesson";
import { readProgress } from "../../course/runner/progress/progress";
import type { StoredProgress } from "../../shared/storage/stores";
import { DrydockError } from "../../shared/errors";
import { english } from "../../shared/i18n/translate";
import type { GradedStudent } from "../grades/grades";
import { mergeVerdicts, withStatus, type Verdict, type Verdicts } from "../grades/marking/verdicts";
import { passKey } from "../grades/marking/mark";
import { pointsOf, type Mark } from "../grades/marks";
import { readFrozen } from "../../image/headless/frozen/folder";
import { withFrozenCourses } from "../../image/headless/frozen/scope";
import type { SourceCatalog, SourceLesson } from "./catalog";
import type { ReplayVm } from "./replay-vm";
import type { VerdictFile } from "./verdict-file";
import { verify, type VerifyOptions, type Work } from "./verify";

export interface ClassOptions extends VerifyOptions {
    openVm: (lesson: Lesson, signal: AbortSignal, startSandbox?: StartSandbox) => Promise<ReplayVm>;
    /** Without it, every replay runs in the VM. */
    sandboxes?: SandboxRouter | undefined;
    catalog: SourceCatalog;
    earlier: VerdictFile;
    /** Replay only these, whatever was found before; the others keep their earlier verdicts. */
    only: readonly GradedStudent[] | undefined;
    /** Leave the passes as they are that a board has verified, refuted, accepted or counted. */
    trustsBoard?: boolean;
    jobs: number;
    /** Called once before the first VM starts, with the lessons that will run. If it rejects, nothing is replayed. */
    prepare(lessons: readonly SourceLesson[]): Promise<void>;
    say: (line: string) => void;
}

interface Replay {
    student: GradedStudent;
    mark: Mark;
    lesson: SourceLesson;
    progress: StoredProgress;
    /** In the verdicts file: of this hand-in, and of the failed steps in any of the student's hand-ins. */
    keys: { handIn: string; failures: string };
}

/** Adds to the verdicts that a board's export has brought. */
function addVerdicts({ mark: { evidence }, lesson: { version } }: Replay, found: Verdicts): void {
    evidence.verdicts = { ...evidence.verdicts, [version]: mergeVerdicts(evidence.verdicts[version] ?? {}, found) };
}

function undecidedIn(progress: StoredProgress, { evidence }: Mark): StoredProgress {
    const { version } = progress;
    const decided = [...evidence.accepted, ...((!evidence.isExam && evidence.counted) || [])];
    const isUndecided = (step: string): boolean =>
        !decided.includes(passKey(version, step)) && !isConclusive(evidence.verdicts[version]?.[step]);
    return {
        ...progress,
        passed: Object.fromEntries(Object.entries(progress.passed).filter(([step]) => isUndecided(step))),
    };
}

const isConclusive = (verdict: Verdict | undefined): boolean =>
    verdict !== undefined && verdict.status !== "not-verified";

/** Sets the verdicts of the students' marks. */
export async function verifyClass(students: readonly GradedStudent[], options: ClassOptions): Promise<void> {
    const { catalog, earlier, only, say } = options;
    const due: Replay[] = [];
    for (const student of students)
        for (const mark of student.marks.values()) {
            const { submission, handedAs } = mark;
            const lesson = mark.lesson.challenge ? catalog.find(handedAs) : undefined;
            if (!lesson) continue;
            const stored = submission.lessons.find(({ id }) => id === handedAs)!.progress;
            const claimed = readProgress(stored, { ...lesson, id: handedAs }).progress;
            const progress = options.trustsBoard ? undecidedIn(claimed, mark) : claimed;
            const keys = {
                handIn: `${submission.digest} ${handedAs} ${lesson.digest()}`,
                failures: JSON.stringify([student.name, student.id, submission.seed, handedAs, lesson.version]),
            };
            const replay = { student, mark, lesson, progress, keys };
            const known = Object.keys(claimed.passed).length === 0 ? {} : earlier.get(keys.handIn);
            if (known) addVerdicts(replay, mergeVerdicts(earlier.get(keys.failures) ?? {}, known));
            const isOpen = Object.keys(progress.passed).some(step => !isConclusive(known?.[step]));
            if (only ? only.includes(student) : isOpen) due.push(replay);
        }
    if (due.length === 0) return;
    try {
        await options.prepare([...new Set(due.map(({ lesson }) => lesson))]);
    } catch (thrown) {
        if (!(thrown instanceof DrydockError)) throw thrown;
        say(`This computer cannot replay challenges. ${thrown.message} ${thrown.advice}`);
        return say(
            "Their marks are held. To count them as reported, give --no-verify, or for an exam --accept-unverified.",
        );
    }
    const count = english("{count} {count, plural, one {challenge} other {challenges}}", { count: due.length });
    say(
        options.sandboxes
            ? `Replaying ${count} on sandboxes, up to ${options.jobs} at a time.`
            : `Replaying ${count}. Each takes a few minutes.`,
    );
    const inTurn = pLimit(options.jobs);
    let done = 0;
    await Promise.all(
        due.map(replay =>
            inTurn(async () => {
                const { student, mark, lesson, progress, keys } = replay;
                const began = performance.now();
                const { lessons, seed } = await mark.submission.open();
                const handed = lessons.find(({ id }) => id === mark.handedAs)!;
                const work = { handed, seed, progress, arrivals: mark.arrivals, withSeed: lesson.withSeed };
                const found = await withFrozenCourses([await readFrozen(lesson.course)], () =>
                    verifyRouted(work, options, why =>
                        say(`${student.name}, ${lesson.id}: replaying in the VM. ${why}`),
                    ),
                );
                const verdicts = mergeVerdicts(earlier.get(keys.handIn) ?? {}, found);
                const failures = withStatus(mergeVerdicts(earlier.get(keys.failures) ?? {}, verdicts), "failed");
                earlier.set(keys.failures, failures);
                earlier.set(keys.handIn, verdicts);
                addVerdicts(replay, mergeVerdicts(failures, verdicts));
                const { points, possible, label, held } = pointsOf(mark);
                const result = held ? label : `${points} of ${possible}, ${label}`;
                const seconds = Math.round((performance.now() - began) / 1000);
                say(`[${++done}/${due.length}] ${student.name}, ${lesson.id}: ${result} (${seconds} s)`);
            }),
        ),
    );
}

export function verifyRouted(
    work: Work,
    options: Pick<ClassOptions, "sandboxes" | "openVm" | "milliseconds">,
    onVm: (why: string) => void,
): Promise<Verdicts> {
    const { sandboxes, openVm, milliseconds } = options;
    if (!sandboxes) return verify(work, options);
    return sandboxes.run({
        onSandboxes: start => verify(work, { milliseconds, openVm: (lesson, signal) => openVm(lesson, signal, start) }),
        inVm(why) {
            onVm(why);
            return verify(work, options);
        },
    });
}
