/** Courses in folders anywhere on disk, as `--course` names them. Each has the layout of `lessons/`. */
import { existsSync, statSync } from "node:fs";
import { basename, relative, resolve } from "node:path";
import { DrydockError } from "../shared/errors";
import { callerPath } from "../shared/node/caller-path";
import { usage } from "../shared/node/usage";
import { COURSE_FILE, readCourseFile } from "../course/format/parse/course-file";
import type { CourseAbout } from "../course/format/schema/course-schema";
import type { FileContent } from "../course/format/file-tree";
import type { Problem } from "../course/format/lesson";
import { CourseFiles } from "../course/format/read/course-files";
import { lessonFolders } from "../course/format/read/lesson-folders";
import { REMIX_FILE } from "../course/format/read/names";
import { lessonsFolder, readLessons } from "./read-lessons";
import { shellWord } from "../shared/text/shell-word";

export interface CourseFolder {
    /** As the person named it; problems name its files below this. */
    shown: string;
    /** Absolute. */
    folder: string;
    /** From course.yaml; without one that can be read, id and title are the folder's name. */
    about: CourseAbout;
    /** Mistakes in course.yaml. */
    problems: Problem[];
    /** As `parseCourse` takes them. */
    files: Map<string, FileContent>;
}

/** `npm start` runs in the project's folder; the person may have typed it in another one. */
export function locate(named: string): string {
    const places = [process.env.INIT_CWD, process.cwd()].flatMap(at => (at === undefined ? [] : [resolve(at, named)]));
    return places.find(place => existsSync(place)) ?? resolve(named);
}

/**
 * Reads the course in a folder. Rejects with "course.missing" if there is no such folder, and with "course.no-parts" if
 * no part of a course is in it, and as `readLessons` does.
 */
export async function readCourse(named: string): Promise<CourseFolder> {
    const shown = named.replace(/(?<=.)\/+$/, "");
    const folder = locate(named);
    if (!existsSync(folder))
        throw new DrydockError(
            "course.missing",
            `There is no folder ${shown}.`,
            `Name the folder of a course after --course; this would be ${folder}.`,
        );
    if (!statSync(folder).isDirectory())
        throw new DrydockError(
            "course.missing",
            `${shown} is a file.`,
            "Name the folder of a course after --course. A packed course is opened in the page itself.",
        );
    const files = await readLessons(folder, shown);
    if (!hasParts(files)) throw noParts(shown, folder, files);
    const found = files.problems.filter(({ file }) => file === files.savedAs(COURSE_FILE));
    const about = readCourseFile(files, found) ?? aboutFolder(folder);
    const problems = found.filter(({ note }) => !note).map(problem => files.located(problem));
    return { shown, folder, about, problems, files };
}

/** Reads several courses; none named: the one that comes with Drydock. Rejects with "course.duplicate-id" too. */
export async function readCourses(named: readonly string[]): Promise<CourseFolder[]> {
    if (named.length === 0) return [await ownCourse()];
    const courses: CourseFolder[] = [];
    for (const name of named) {
        const course = await readCourse(name);
        refuseTaken(course, courses);
        courses.push(course);
    }
    return courses;
}

export async function ownCourse(): Promise<CourseFolder> {
    return { ...(await readCourse(lessonsFolder)), shown: "lessons" };
}

/** Throws "course.duplicate-id" if one of `others` has the course's id. */
export function refuseTaken({ shown, about }: CourseFolder, others: readonly CourseFolder[]): void {
    const other = others.find(one => one.about.id === about.id);
    if (other)
        throw new DrydockError(
            "course.duplicate-id",
            `The courses in ${other.shown} and in ${shown} have the same id, "${about.id}".`,
            `Give one of them another id in its course.yaml: progress is kept under it.`,
        );
}

/** Throws "course.broken" if course.yaml has mistakes: without its id the course has no address. */
export function refuseBroken({ shown, problems }: CourseFolder): void {
    const [first] = problems;
    if (first)
        throw new DrydockError(
            "course.broken",
            `${inCourse(shown, first).file}:${first.line}: ${first.message}`,
            `${first.advice} \`npm run drydock -- lint --course ${shellWord(shown)}\` checks the whole course.`,
        );
}

/** Throws "course.exam". */
export function refuseExam({ shown, about }: { shown: string; about: CourseAbout | undefined }): void {
    if (about?.exam)
        throw new DrydockError(
            "course.exam",
            `${shown} has "exam: true" in its course.yaml, so it is not published.`,
            "Give it to `npm run drydock -- class --course`, or look at it with `preview`. Remove that line to publish it.",
        );
}

/** Throws "course.no-lessons": a command that has looked at no lesson must not report success. */
export function refuseEmpty({ shown, files }: CourseFolder): void {
    if (lessonFolders(files).size > 0) return;
    const read = CourseFiles.from(files);
    const cause = read.has(REMIX_FILE) && read.problems.find(({ note }) => !note);
    if (cause) {
        const { file, line, message, advice } = inCourse(shown, read.located(cause));
        throw new DrydockError("course.no-lessons", `${file}:${line}: ${message}`, advice);
    }
    const near = [...files.keys()].find(path => /^lessons\/.+\/[^/]*lesson[^/]*$/i.test(path));
    throw new DrydockError(
        "course.no-lessons",
        `${shown} has no lesson${near === undefined ? "" : `: ${shown}${near.slice("lessons".length)} has the wrong name or place`}.`,
        `A lesson is a folder in a part, such as 01-basics/01-first/lesson.md. \`npm run drydock -- new lesson PART/NAME --course ${shellWord(shown)}\` adds one.`,
    );
}

/** The problem with its file as the person would name it. */
export function inCourse(shown: string, problem: Problem): Problem {
    const named = (text: string) =>
        text.replace(/(^|[\s"'(])lessons\/(?=\d\d-|(?:course|glossary|remix)\.yaml)/g, `$1${shown}/`);
    return { ...problem, file: problem.file.replace(/^lessons/, () => shown), message: named(problem.message) };
}

/** What lint tells of a course without course.yaml. */
export function remarkOnAbout({ shown, about, files }: CourseFolder): Problem[] {
    if (files.has(COURSE_FILE)) return [];
    return [
        {
            file: `${shown}/course.yaml`,
            line: 1,
            code: "course.unnamed",
            message: `The course has no course.yaml, so its id is the folder's name, "${about.id}".`,
            advice: "Add one with id, title and summary, so that progress is kept when the folder gets another name.",
            note: true,
        },
    ];
}

/** The lessons that the words name by id or folder, of each course; no words mean all. Throws "cli.usage", and as `refuseEmpty` does. */
export function chooseFrom(
    command: string,
    words: readonly string[],
    courses: readonly CourseFolder[],
): Map<CourseFolder, Map<string, string>> {
    const folders = new Map(courses.map(course => [course, lessonFolders(course.files)]));
    if (words.length === 0) {
        courses.forEach(refuseEmpty);
        return folders;
    }
    const chosen = new Map(courses.map(course => [course, new Map<string, string>()]));
    for (const word of words) {
        let found = false;
        for (const [course, all] of folders) {
            const name = word.replace(/\/$/, "");
            const below = name.startsWith(`${course.shown}/`) ? name.slice(course.shown.length + 1) : name;
            const typed = relative(course.folder, callerPath(word)).replaceAll("\\", "/");
            for (const [id, folder] of all)
                if (id === word || folder === `lessons/${below}` || folder === `lessons/${typed}`) {
                    chosen.get(course)!.set(id, folder);
                    found = true;
                }
        }
        const known = [...folders.values()].flatMap(all => [...all.keys()]);
        if (!found) throw usage(command, `there is no lesson "${word}"; choose from ${known.join(", ")}`);
    }
    return chosen;
}

const hasParts = (files: ReadonlyMap<string, FileContent>): boolean =>
    [...files.keys()].some(path => /^lessons\/[^/]+\/(part\.yaml|[^/]+\/lesson\.md)$/.test(path));

function noParts(shown: string, folder: string, files: ReadonlyMap<string, FileContent>): DrydockError {
    const inside = [...files.keys()].map(path => /^lessons\/(.+)\/[^/]+\/part\.yaml$/.exec(path)?.[1]).find(Boolean);
    const above = existsSync(resolve(folder, "part.yaml")) || existsSync(resolve(folder, "../part.yaml"));
    return new DrydockError(
        "course.no-parts",
        `${shown} has no part of a course in it.`,
        inside !== undefined
            ? `Its folder ${inside} has: use --course ${shellWord(`${shown}/${inside}`)}.`
            : above
              ? "It is a part or a lesson itself: name the folder of the whole course, above it."
              : "A course is a folder of parts, each with a part.yaml, like lessons/: 01-basics/part.yaml, 01-basics/01-first/lesson.md.",
    );
}

function aboutFolder(folder: string): CourseAbout {
    const title = basename(folder);
    const id = title
        .toLowerCase()
        .replace(/[^a-z0-9]+/g, "-")
        .replace(/^-|-$/g, "");
    return { id: id || "course", title, summary: "", language: "en", standIns: false, gate: false, practice: false };
}
