/**
 * What students get of a course, whether from a server, a static site or a package. A file is published only if a
 * lesson uses it, and without its author's comments.
 */
import { COURSE_FILE } from "../parse/course-file";
import { textOf, type FileContent } from "../file-tree";
import type { Problem } from "../lesson";
import type { ParsedCourse } from "../parse/parse";
import { writeGlossary } from "../glossary/write-glossary";
import { BORROWED, REMIX_FILE } from "../read/names";
import { publishLesson } from "./lesson-files";
import { publishTranslations } from "./translations";
import { YamlTemplate } from "./yaml-template";

type Files = ReadonlyMap<string, FileContent>;

export interface Publication {
    /** A course again, as `parseCourse` takes it. */
    files: Map<string, FileContent>;
    /** Paths of the files that no lesson uses, as in `files`. */
    unused: string[];
    /** Ids of the lessons whose solutions students can read, and of the others. */
    solutions: { published: string[]; withheld: string[] };
    /** Lessons that begin with files of a withheld solution, and so have to publish them. */
    revealed: { lesson: string; /** In the workspace. */ paths: string[] }[];
    /** A lesson with one of these is left out. */
    problems: Problem[];
}

/** `parsed`: what `parseCourse` made of `files`. Lessons that it could not read are left out. */
export function publishCourse(
    files: Files,
    { course, folders, bases, glossary }: ParsedCourse,
    // a typo in course.yaml must not publish the solutions of a course that is being served
    withholdsAll: boolean = course.about ? course.about.withholdSolutions === true : files.has(COURSE_FILE),
): Publication {
    const publication: Publication = {
        files: new Map(),
        unused: [],
        solutions: { published: [], withheld: [] },
        revealed: [],
        problems: [],
    };
    const inFolders = new Map<string, Map<string, FileContent>>();
    for (const [path, content] of files) {
        const [, folder, name] = /^(lessons\/[^/]+\/[^/]+)\/(.+)$/.exec(path) ?? [];
        if (folder !== undefined && files.has(`${folder}/lesson.md`))
            inFolders.set(folder, (inFolders.get(folder) ?? new Map<string, FileContent>()).set(name!, content));
        else if (path === COURSE_FILE || /^lessons\/[^/]+\/part\.yaml$/.test(path))
            publication.files.set(path, YamlTemplate.read(textOf(content))?.toString() ?? content);
        else if (glossary.files.get(path)?.length)
            publication.files.set(path, writeGlossary(glossary.files.get(path)!));
        else if (path !== REMIX_FILE) publication.unused.push(path);
    }

    const lessons = course.parts.flatMap(part => part.lessons);
    const secrets = new Set<FileContent>();
    for (const { id, challenge, project } of lessons)
        for (const [path, content] of inFolders.get(folders.get(id)!)!)
            if ((withholdsAll || challenge || project) && path.startsWith("solution/")) secrets.add(content);

    for (const lesson of lessons) {
        const folder = folders.get(lesson.id)!;
        const own = inFolders.get(folder)!;
        const base = bases.get(folder) ?? new Map<string, FileContent>();
        const withhold = withholdsAll || lesson.challenge === true || lesson.project === true;
        const published = publishLesson(lesson, own, base, withhold, course.about?.exam);
        if (!published) {
            publication.problems.push(notSeparable(folder));
            continue;
        }
        for (const [path, content] of published.files) publication.files.set(`${folder}/${path}`, content);
        if (!folder.includes(`/${BORROWED}`))
            publication.unused.push(...published.unused.map(path => `${folder}/${path}`));
        publication.solutions[withhold ? "withheld" : "published"].push(lesson.id);
        const paths = [...base].flatMap(([path, one]) => (secrets.has(one) && !own.has(`start/${path}`) ? [path] : []));
        if (paths.length > 0) publication.revealed.push({ lesson: lesson.id, paths });
    }
    const translations = publishTranslations(files, publication.files);
    publication.unused = publication.unused.filter(path => !translations.has(path)).sort();
    return publication;
}

const notSeparable = (folder: string): Problem => ({
    file: `${folder}/checks.yaml`,
    line: 1,
    code: "lesson.not-withheld",
    message: "The solution cannot be withheld from this lesson, so the lesson is left out.",
    advice: "Its front matter and checks.yaml must be valid YAML before variables are replaced. Use {{name}} only in keys and values.",
});
