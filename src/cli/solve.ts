/** `solve [lesson…]`: runs each lesson's solution in the real machine. */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { parseArgs } from "node:util";
import type { Command } from "./command";
import { setUp } from "./set-up";
import { callerPath, writeOutput } from "../host/caller-path";
import { usage } from "../host/usage";
import { formatProblems } from "../authoring/lint";
import { packsOfLesson } from "../authoring/lesson-packs";
import { runsForAlternatives } from "../authoring/passes/due";
import { PassRecords } from "../authoring/passes/records";
import { followChanges } from "../authoring/folder-changes";
import { lessonsFolder } from "../authoring/read-lessons";
import { locate } from "../authoring/course-folder";
import { SolveWatch } from "../authoring/solve-watch";
import { interrupted } from "../host/interrupted";
import { currentImage } from "../host/current-image";
import { roomForMachines } from "../host/room";
import { chooseLessons, type ChosenLesson } from "../authoring/solve-choice";
import { costsTable, keptSizes } from "../authoring/solve-costs";
import { solveLesson, type SolvedLesson, type SolveNews } from "../authoring/solve-lesson";
import { isOwnCourse, solveQuickly } from "../authoring/solve-quickly";
import { createReporter, type Reporter, type StageReport } from "../image-builder/workshop/reporter";
import { turns } from "../image-builder/workshop/turns";

export const solve: Command = {
    name: "solve",
    summary: "type each lesson's solution into the real machine; each step must fail before it and pass after it",
    help: `npm run drydock -- solve [--course FOLDER]… [--runs N] [--jobs N] [--watch] [--due] [--record] [--prose] [--native]
                         [--quick] [--reloads] [--json] [--output FOLDER] [--verbose] [lesson…]

Starts a fresh machine with the lesson's files. For each step, its checks must fail; then the step's section of solve.sh is typed
into a terminal; then its checks must pass. If the machine stops answering on the way, because this computer is too busy, the lesson
is tried once more in a fresh one. Each lesson runs at least twice, each time in a fresh machine; the later runs type the alternatives
that a step accepts. Name a lesson by its id (images/flask) or its folder; without names it solves all. It first builds the packs that
the lessons need and the image lacks. At the end it prints how long each step took, and the slowest commands.

Exits with status 0 if every lesson is in order, and with 1 if one is broken or if called with wrong arguments.

  --course FOLDER   solve the course in this folder (anywhere, laid out like lessons/) instead of Drydock's own; may be repeated
  --watch           go on until Ctrl-C: solve a lesson again, once, when its solution, checks or start files have changed
  --runs N          how many times (default 2, or more if a step accepts more alternatives; with --watch 1). With --due or --record,
                    never fewer than it takes to try every alternative
  --jobs N          how many machines at a time (default 1); each needs a processor and about 1 GB. "auto": as many as this computer has
                    room for now (default with --watch). With more than one, the lines of a lesson come together, when it is done.
                    Times and timeouts are those of a busy machine then
  --record          write each lesson that passes to passes.json in the course's folder, with whether it ran in the VM or natively,
                    and hashes of all that it depends on: its solution and checks, its packs, the guest, the lesson runner and the
                    code of its check kinds. A lesson that fails is removed there
  --due             solve only what has no valid record there; as with --quick, unless --record or --reloads is given
  --prose           afterwards type every \`run\` fence of the lesson's text into a fresh machine, and save its \`save=\` fences: each
                    command must end with exit status 0, or with another if the fence says "fails"; one that says "stays" may
                    go on. What works only after the student's own act is tried again after the step's solution
  --native          run the lesson's commands AS ROOT ON THIS COMPUTER'S KERNEL, without the emulator: seconds instead of minutes.
                    Namespaces keep them apart from your files, but are no sandbox: a hostile lesson can take over the computer. Use
                    it only for courses that you trust. It proves less, because nothing is slow or scarce there: solve the lesson
                    without --native in the end. Needs Linux on x86-64 and root
  --quick           as --native, if this computer can, and retry failures in the VM. Only for Drydock's own course: any other runs
                    in the VM
  --reloads         after each step keep the machine, and go on in a new one that starts there, as a reload of the page does. At the
                    end it says how much the kept machines take. Not with --native
  --json            print {lessons: [{lesson, seconds, steps, results, ranIn, nativeFailure}]}; results have the form
                    of Exercism's results.json, version 3
  --output FOLDER   also write <lesson>.results.json there
  --verbose         show what the terminal printed`,

    async run(argv) {
        const { courses, words, ...options } = solveOptions(argv);
        const report = createReporter(process.stderr); // standard output is reserved for the results
        const say = (text: string) => report.note(text.replace(/\n$/, ""));
        if (options.watch) return watch(courses, words, options, { report, say });
        const { lessons, unreadable, problems } = await chooseLessons(courses, words);
        if (unreadable.length > 0) {
            say(`${formatProblems(problems)}\n\nA lesson with mistakes cannot be solved.\n`);
            return 1;
        }
        const solved = await solveAll(lessons, options, { report, say });
        say(`\n${costsTable(solved)}`);
        if (options.reloads) say(keptSizes(solved));
        if (options.output !== undefined) await writeResults(options.output, solved);
        if (options.json) console.log(JSON.stringify({ lessons: solved }, null, 2));
        return solved.every(({ passed }) => passed) ? 0 : 1;
    },
};

type SolveOptions = ReturnType<typeof solveOptions>;

/** Throws "cli.usage". */
function solveOptions(argv: string[]) {
    const { values, positionals } = parseArgs({
        args: argv,
        allowPositionals: true,
        options: {
            course: { type: "string", multiple: true, default: [] },
            watch: { type: "boolean", default: false },
            runs: { type: "string" },
            jobs: { type: "string" },
            due: { type: "boolean", default: false },
            record: { type: "boolean", default: false },
            prose: { type: "boolean", default: false },
            native: { type: "boolean", default: false },
            quick: { type: "boolean", default: false },
            reloads: { type: "boolean", default: false },
            json: { type: "boolean", default: false },
            output: { type: "string" },
            verbose: { type: "boolean", default: false },
        },
    });
    const whole = (option: "runs" | "jobs", value: string, most: number): number => {
        const number = Number(value);
        if (Number.isInteger(number) && number >= 1 && number <= most) return number;
        throw usage("solve", `--${option} takes a whole number from 1 to ${most}`);
    };
    const { course: courses, watch: watches, ...others } = values;
    if (watches && (others.due || others.quick || others.record || others.json || others.output !== undefined))
        throw usage("solve", "--watch goes with --runs, --jobs, --prose, --native and --verbose only");
    const runs = whole("runs", others.runs ?? (watches ? "1" : "2"), 20);
    const allAlternatives = others.due || others.record || (others.runs === undefined && !watches);
    const unreal = others.native ? "--native" : others.quick ? "--quick" : undefined;
    if (others.reloads && unreal)
        throw usage("solve", `only the real machine can be kept: --reloads does not go with ${unreal}`);
    if (others.native && others.quick) throw usage("solve", "choose --native or --quick");
    const wanted = others.jobs ?? (watches ? "auto" : "1");
    const jobs = wanted === "auto" ? roomForMachines() : whole("jobs", wanted, 16);
    return { ...others, watch: watches, courses, words: positionals, runs, allAlternatives, jobs };
}

/** To the person who waits: lines that stay, and what goes on. */
interface Voice {
    report: Reporter;
    say(text: string): void;
}

async function solveAll(
    lessons: readonly ChosenLesson[],
    options: Omit<SolveOptions, "courses" | "words" | "watch">,
    voice: Voice,
): Promise<SolvedLesson[]> {
    const { jobs, due, record, prose, native, reloads, verbose } = options;
    const records = due || record ? await PassRecords.open() : undefined;
    const wanted = due ? records!.due(lessons, voice.say) : lessons;
    await ensurePacks(wanted);
    const quick = options.quick || (due && !record && !reloads && !native);
    if (quick && wanted.some(({ course }) => !isOwnCourse(course)))
        voice.say("Another course than Drydock's own runs in the VM, unless you pass --native: see --help.\n");
    const inRoom = turns(jobs);
    const stop = new AbortController();
    const solveOne = async (chosen: ChosenLesson): Promise<SolvedLesson> => {
        const { lesson } = chosen;
        const recorded = record ? records?.recorder(chosen) : undefined;
        const runs = Math.max(options.runs, options.allAlternatives ? runsForAlternatives(lesson) : 1);
        const solved = await followed(lesson.id, voice, jobs > 1, news => {
            const attempt = (natively: boolean): Promise<SolvedLesson> =>
                solveLesson(lesson, { runs, prose, native: natively, reloads, verbose }, news, {
                    inRoom,
                    signal: stop.signal,
                });
            return quick ? solveQuickly(chosen.course, attempt, news.say) : attempt(native);
        });
        recorded?.(solved.passed ? solved.ranIn : undefined);
        return solved;
    };
    try {
        return await Promise.all(wanted.map(solveOne));
    } catch (thrown) {
        stop.abort(thrown);
        throw thrown;
    }
}

async function ensurePacks(lessons: readonly ChosenLesson[]): Promise<void> {
    if (lessons.length === 0) return;
    const packs = [...new Set(lessons.flatMap(({ lesson }) => packsOfLesson(lesson)))];
    const built = (await currentImage()).manifest.packs;
    // an image without a list of packs is older than packs, and has everything
    if (built !== undefined && packs.some(name => !built.some(pack => pack.name === name)))
        await setUp({ image: true, packs });
}

/**
 * Shows what goes on in a lesson, and for how long. `together`: its lines come when it is done, because others run at the same
 * time.
 */
async function followed(
    lesson: string,
    { report, say }: Voice,
    together: boolean,
    solve: (news: SolveNews) => Promise<SolvedLesson>,
): Promise<SolvedLesson> {
    let line = undefined as StageReport | undefined; // it begins when there is room for its first machine
    let lines = "";
    let passed = false;
    try {
        const solved = await solve({
            say: together ? text => void (lines += text) : say,
            progress: text => (line ??= report.begin(lesson)).progress(text),
        });
        ({ passed } = solved);
        return solved;
    } finally {
        if (lines !== "") say(lines);
        if (passed) line?.done("built");
        else line?.failed();
    }
}

async function watch(
    courses: readonly string[],
    words: readonly string[],
    {
        runs,
        jobs,
        prose,
        native,
        reloads,
        verbose,
    }: Pick<SolveOptions, "runs" | "jobs" | "prose" | "native" | "reloads" | "verbose">,
    voice: Voice,
): Promise<number> {
    const { say } = voice;
    const { lessons } = await chooseLessons(courses, words); // a misspelt name ends the command
    const lessonsWatched = new SolveWatch({
        jobs,
        prose,
        say,
        read: () => chooseLessons(courses, words),
        solve: async (chosen, signal) => {
            await ensurePacks([chosen]);
            await followed(chosen.lesson.id, voice, jobs > 1 && lessons.length > 1, news =>
                solveLesson(chosen.lesson, { runs, prose, native, reloads, verbose }, news, { signal }),
            );
            say("Waiting for changes. Press Ctrl-C to end.\n");
        },
    });
    const end = new AbortController();
    void interrupted().then(() => end.abort());
    void lessonsWatched.look();
    const folders = courses.length === 0 ? [lessonsFolder] : courses.map(locate);
    await followChanges(folders, () => void lessonsWatched.look(), end.signal);
    await lessonsWatched.close();
    return 0;
}

/** Into the folder that the person named after --output. */
export async function writeResults(
    folder: string,
    report: readonly Pick<SolvedLesson, "lesson" | "results">[],
): Promise<void> {
    await mkdir(callerPath(folder), { recursive: true });
    for (const { lesson, results } of report)
        await writeOutput(
            join(folder, `${lesson.replace("/", "-")}.results.json`),
            `${JSON.stringify(results, null, 2)}\n`,
        );
}
