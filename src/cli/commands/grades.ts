/** `grades FOLDER|ZIP`: marks from students' hand-ins. */
import { mkdir, readFile, realpath } from "node:fs/promises";
import { join } from "node:path";
import { writeFeedback } from "../../classroom/grades/report/feedback-files";
import { MarksSheet } from "../../classroom/grades/marks-sheet";
import { MARKS_FILE, savedMarks, saveMarks } from "../../classroom/grades/marks-sheet/rows";
import { withOrigin, type Submissions } from "../../classroom/grades/submissions/submissions";
import { flagSimilar, projectsOf } from "../../classroom/verify/class-projects";
import { mirrorHelp } from "../mirror";
import { findSubmissions, preparePacks, testAll } from "../grade-projects";
import { SANDBOX_JOBS, SandboxRouter } from "../../authoring/solve/sandbox-router";
import { suggestion } from "../../shared/text/closest";
import { asDrydockError, DrydockError } from "../../shared/errors";
import { onlyColumn } from "../../classroom/grades/grade-columns";
import { writeGradebooks } from "../gradebook-files";
import {
    acceptUnverified,
    decideCopies,
    gradeClass,
    type GradedStudent,
    type Grades,
} from "../../classroom/grades/grades";
import { pointsOf, type Mark } from "../../classroom/grades/marks";
import { reportHtml } from "../../classroom/grades/report/html";
import { summaryOf } from "../../classroom/grades/report/summary";
import { gradebookOf, gradesCsv, gradesJson } from "../../classroom/grades/report/tables";
import { writeWork } from "../../classroom/grades/report/work";
import { idKey, nameKey } from "../../classroom/grades/roster/names";
import { readRoster, type Roster } from "../../classroom/grades/roster/roster";
import { HAND_IN_ENDING } from "../../classroom/hand-in/hand-in";
import { callerPath, writeOutput } from "../../shared/node/caller-path";
import { usage } from "../../shared/node/usage";
import { readCatalog, type SourceCatalog, type SourceLesson } from "../../classroom/verify/catalog";
import type { Command } from "../command";
import { sandboxHelp, withSandboxMachines } from "../sandboxes";
import { gradesOptions, type GradesOptions } from "../grades-options";

const FILES = {
    grades: "grades.csv",
    report: "report.html",
    gradebook: "gradebook.csv",
    verdicts: "verdicts.json",
    marks: MARKS_FILE,
};

export const grades: Command = {
    name: "grades",
    summary: "turn students' hand-ins or projects into marks, a report and a filled-in gradebook",
    help: `npm run drydock -- grades FOLDER|ZIP|LIST [--course FOLDER]… [--lesson ID]… [--roster FILE [--column TITLE] [--out-of N]]
                          [--late POLICY] [--accept NAME]… [--refuse NAME]… [--accept-unverified] [--output FOLDER] [--work] [--json]
                          [--verify | --no-verify] [--student NAME]… [--jobs N] [--time-limit MINUTES] [--sandboxes DRIVER]
                          [--from-board | --from-students] [--due TIME [--late-percent N] [--late-days N]] [--mirror] [--internet]

Reads the ${HAND_IN_ENDING} files in a folder or a zip, as your LMS or the board delivers it, and writes ${FILES.grades} and ${FILES.report}.
Points come from your copy of the lessons; with --from-board, a zip from the board gets the board's marks. If a student handed in a
lesson twice, the latest counts. A damaged file is named, and the others still count. A possible copy is flagged, and its mark is
held until you decide.

Each challenge is replayed in a fresh emulated VM without internet, with your checks, including those in hidden.yaml. A step that
fails gets no points. One that cannot be verified says why, and its mark is held, as are all if this computer cannot replay.
Verdicts are saved in ${FILES.verdicts}, so a second run replays only what is new, changed or not verified. The marks of other lessons
are self-reported: a student can edit their file.

For a project, name it with --lesson. FOLDER or ZIP then has a folder or a zip for each student, or is your LMS's download. LIST
is a text or CSV file with a name and a git address in each line, and perhaps a column Commit. Each submission is tested in a
fresh machine. Results are saved in runs/, so a second run continues the first.

${MARKS_FILE} lists every item of projects and of lessons with written answers, with what it earns now. An item that earns nothing yet
waits for staff, and holds the mark. For any item, fill in Points or the ids of its Scheme, a Comment, and a Regrade request and its
answer. Save it as CSV UTF-8, and run the command again. A row that cannot be applied exactly stops the command before it writes
anything. Each finished mark has a file in feedback/.

Exits with status 0 if it wrote the marks. Exits with 1 if it could not, if a step failed verification or could not be verified, or if
a project's test needs review.

  --course FOLDER       the course that the students took, unless it is Drydock's own; may be repeated
  --lesson ID           grade only this lesson; may be repeated. Default: every lesson in any hand-in
  --roster FILE         a gradebook export of Moodle, Canvas, Blackboard, Brightspace or Google Classroom, Moodle's grading
                        worksheet, or a list of students, as CSV, text, .xlsx or .ods. It is returned filled in as
                        ${FILES.gradebook}, with a column for each lesson. To assign a hand-in that does not match, move it into a folder
                        named after the student's email address or ID
  --column TITLE        put the total into this existing column instead, scaled to its points if the roster gives them
  --out-of N            scale each filled column to this maximum, whatever the roster says
  --late POLICY         for a zip from the board or Canvas, and for commits. "count": late steps earn their points. "drop-late": none,
                        unless done on time while the server was down (board only). "drop-received-late": they earn none.
                        Default: as chosen for the board's export, or else "count"
  --accept NAME         count this student's flagged work as their own, by name or ID; may be repeated
  --refuse NAME         give no points for this student's flagged steps; may be repeated
  --accept-unverified   count the steps that no replay has confirmed as reported, instead of holding their marks
  --due TIME            for git addresses: mark the last commit before this time, such as 2027-03-01T23:59 (local time, unless it
                        ends in Z or an offset). A later one in the column Commit is late. Students set their commits' dates themselves
  --late-percent N      deduct this percentage of a late commit's points for each day that has begun, as the board does
  --late-days N         each student's budget. The list's column "Late days" has those that are spent on this project, which move
                        its due date, and "Earlier late days" those spent before
  --from-board          you exported the hand-ins from the board yourself: apply its overrides, verdicts and marks
  --from-students       a student sent them: apply no such decisions. If the hand-ins hold any, one of the two is required
  --output FOLDER       where the results go (default: grades)
  --work                also write each student's workspace and transcript into work/ there
  --json                print the marks as JSON in place of the summary
  --verify              for a zip from the board: also replay the steps that the board has decided, or counts without verification
  --no-verify           replay no challenge. They count as reported, which can be forged, except that an exam's are held
  --student NAME        replay only this student, by name or ID, even if they were verified before; may be repeated
  --jobs N              how many VMs at a time (default 1); each needs a CPU core and about 1 GB. "auto": as many as there is room for
  --time-limit MINUTES  for one student's challenge or project (default 30)

With --sandboxes, replays run on a server, ${SANDBOX_JOBS.usual} challenges at a time unless --jobs says otherwise (at most ${SANDBOX_JOBS.most}). A challenge that
needs more than a sandbox has is replayed in the VM, with the reason. Use it if your students worked on sandboxes.

${sandboxHelp}

${mirrorHelp}`,

    async run(argv) {
        const options = gradesOptions(argv);
        const output = callerPath(options.output);
        const roster = options.roster === undefined ? undefined : await openRoster(options.roster, output);
        const catalog = await readCatalog(options.course);
        const only =
            options.lesson.length === 0 ? undefined : [...new Set(options.lesson.map(id => lessonIn(catalog, id)))];
        const submissions = await findSubmissions(callerPath(options.source), catalog, {
            only,
            output,
            due: options.due,
            lateDayBudget: options.lateDayBudget,
        });
        try {
            return await markAll(
                withOrigin(submissions, options.isFromBoard),
                { catalog, roster, only, output },
                options,
            );
        } finally {
            await submissions.close?.();
        }
    },
};

interface Inputs {
    catalog: SourceCatalog;
    roster: Roster | undefined;
    only: SourceLesson[] | undefined;
    output: string;
}

/** Resolves to the exit status. It writes nothing before it has checked all of its input. */
async function markAll(
    submissions: Submissions,
    { catalog, roster, only, output }: Inputs,
    options: GradesOptions,
): Promise<number> {
    const verifies = !options["no-verify"];
    const countsUnverified = options.verify ? false : !verifies || undefined;
    const graded = gradeClass(submissions, catalog, {
        roster,
        only,
        late: options.late,
        terms: options.terms,
        countsUnverified,
    });
    if (submissions.read.length === 0) {
        console.error(summaryOf({ ...graded, missing: [] }, []).join("\n"));
        throw new DrydockError(
            "grades.no-hand-ins",
            `${options.source} holds no hand-in that can be read.`,
            `Students save a ${HAND_IN_ENDING} file with "Hand in", in a lesson's menu of steps. For a project, name it with --lesson.`,
        );
    }
    const projects = projectsOf(graded.students, catalog);
    if (options.stray && !verifies && projects.length === 0)
        throw usage("grades", `--${options.stray} has no effect with --no-verify`);
    await flagSimilar(projects);
    const readSheet = async () => new MarksSheet(await savedMarks(output));
    (await readSheet()).applyTo(graded.students);
    applyDecisions(graded, options);
    const column = options.column ?? (roster && onlyColumn(roster));
    if (column !== undefined && !only && graded.lessons.length > 1)
        throw usage(
            "grades",
            `name the lessons that count in "${column}" with --lesson; the hand-ins have ${graded.lessons.map(({ id }) => id).join(", ")}`,
        );
    const fillIn = () => roster && gradebookOf(graded, roster, { column, outOf: options.outOf });
    fillIn(); // a wrong column is reported now, not after hours of replays
    await mkdir(output, { recursive: true }).catch((thrown: unknown) => {
        throw asDrydockError(
            thrown,
            "output.cannot-write",
            `The folder ${output} could not be created.`,
            "Choose another --output.",
        );
    });
    if (options.verify || (verifies && graded.lessons.some(({ challenge }) => challenge)))
        await withSandboxMachines(options.sandboxes, machines =>
            verifyAll(graded, catalog, output, options, machines && new SandboxRouter(machines)),
        );
    // only now, or the replays would pass over them
    if (options["accept-unverified"]) graded.students.forEach(acceptUnverified);

    if (projects.length > 0)
        await testAll(projects, {
            ...options,
            folder: join(output, "runs"),
            only: options.student?.flatMap(word => studentsNamed(graded, word)),
            milliseconds: options.minutes * 60_000,
        });

    // staff may have saved it during the tests
    const sheet = await readSheet();
    graded.uncounted = sheet.applyTo(graded.students);
    const toMark = sheet.write(graded.students);
    const gradebook = fillIn();
    const notes = gradebook?.notes ?? [];
    const written = [
        await writeOutput(join(output, FILES.grades), gradesCsv(graded)),
        await writeOutput(join(output, FILES.report), reportHtml(graded, notes, Date.now())),
        ...(gradebook ? await writeGradebooks(output, FILES.gradebook, gradebook) : []),
        ...(toMark ? [await saveMarks(output, toMark)] : []),
        ...((await writeFeedback(join(output, "feedback"), graded.students)) ? [join(output, "feedback")] : []),
        ...(options.work ? [join(output, "work")] : []),
    ];
    if (options.work)
        for (const problem of await writeWork(join(output, "work"), graded.students)) console.error(problem);
    if (options.json) console.log(JSON.stringify(gradesJson(graded, notes), undefined, 2));
    else console.log([...summaryOf(graded, notes), "", ...written.map(path => `Wrote ${path}`)].join("\n"));
    const isOpen = (mark: Mark): boolean =>
        mark.lesson.project
            ? pointsOf(mark).label === "held: needs review"
            : verifies &&
              pointsOf(mark).steps.some(
                  ({ verdict, unverified }) => unverified === "held" || (verdict && verdict.status !== "verified"),
              );
    return graded.students.some(({ marks }) => [...marks.values()].some(isOpen)) ? 1 : 0;
}

async function openRoster(named: string, output: string): Promise<Roster> {
    const real = (path: string) => realpath(path).catch(() => path);
    const path = await real(callerPath(named));
    for (const name of Object.values(FILES))
        if (path === (await real(join(output, name))))
            throw usage("grades", `the results would overwrite the roster ${named}; choose another --output`);
    const bytes = await readFile(path).catch((thrown: unknown) => {
        throw asDrydockError(
            thrown,
            "roster.missing",
            `The roster ${named} cannot be opened.`,
            "Name a CSV, .xlsx or .ods file after --roster.",
        );
    });
    return readRoster(bytes);
}

function lessonIn(catalog: SourceCatalog, id: string): SourceLesson {
    const found = catalog.find(id);
    if (found) return found;
    if (catalog.isDrill(id))
        throw new DrydockError("grades.no-lesson", `"${id}" is a drill, which earns no points.`, "Name a lesson.");
    const advice = suggestion(
        id,
        catalog.lessons.map(({ localId }) => localId),
    );
    throw new DrydockError("grades.no-lesson", `There is no lesson "${id}".`, advice);
}

function studentsNamed({ students }: Grades, word: string): GradedStudent[] {
    const found = students.filter(
        ({ name, id, onRoster }) =>
            nameKey(name) === nameKey(word) || [id, ...(onRoster?.ids ?? [])].map(idKey).includes(idKey(word)),
    );
    if (found.length > 0) return found;
    throw new DrydockError(
        "grades.no-student",
        `No hand-in is from "${word}".`,
        suggestion(
            word,
            students.map(({ name }) => name),
        ),
    );
}

/** Throws "cli.usage" or "grades.no-student". */
function applyDecisions(graded: Grades, { accept, refuse }: { accept: string[]; refuse: string[] }): void {
    const decided = new Map<GradedStudent, string>();
    for (const [decision, words] of [
        ["accepted", accept],
        ["refused", refuse],
    ] as const)
        for (const word of words) {
            const [student, ...others] = studentsNamed(graded, word) as [GradedStudent, ...GradedStudent[]];
            if (others.length > 0) throw usage("grades", `several students are named "${word}"; give the ID instead`);
            if ((decided.get(student) ?? decision) !== decision)
                throw usage("grades", `${student.name} is named after both --accept and --refuse`);
            if (!decideCopies(student, decision))
                throw usage("grades", `no work of ${student.name} is flagged as a copy`);
            decided.set(student, decision);
        }
}

/** The emulator is loaded only here. */
async function verifyAll(
    graded: Grades,
    catalog: SourceCatalog,
    output: string,
    options: GradesOptions,
    sandboxes: SandboxRouter | undefined,
): Promise<void> {
    const only = options.student?.flatMap(word => studentsNamed(graded, word));
    if (!graded.lessons.some(({ challenge }) => challenge))
        return console.error("None of these lessons is a challenge, so there is nothing to verify.");
    const [{ verifyClass }, { VerdictFile }, { openVm }] = await Promise.all([
        import("../../classroom/verify/verify-class"),
        import("../../classroom/verify/verdict-file"),
        import("../../classroom/verify/vm"),
    ]);
    await verifyClass(graded.students, {
        catalog,
        only,
        trustsBoard: !options.verify && !only,
        openVm,
        sandboxes,
        earlier: new VerdictFile(join(output, FILES.verdicts)),
        jobs: options.jobs,
        milliseconds: options.minutes * 60_000,
        say: line => console.error(line),
        prepare: preparePacks,
    });
}
