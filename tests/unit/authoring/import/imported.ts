/** Imports the sources of these tests, or small ones, and lints what comes of them. */
import { join } from "node:path";
import { lintedKinds } from "../../../../src/course/checks/reference/remarks";
import { importCourse, type Format, type Imported } from "../../../../src/authoring/import/import-course";
import { readSource } from "../../../../src/authoring/import/source";
import { formatProblems, lintCourse, type BundledImage } from "../../../../src/authoring/lint/lint";
import type { FileContent } from "../../../../src/course/format/file-tree";
import { parseCourse } from "../../../../src/course/format/parse/parse";
import type { Lesson, Problem } from "../../../../src/course/format/lesson";

export const bundled: BundledImage[] = [
    "busybox:latest",
    "debian:trixie-slim",
    "nginx:latest",
    "nginx:1.29",
    "redis:8",
].map(ref => ({ ref, architecture: "386" }));

export const sourceFolder = (name: string) => join(import.meta.dirname, "sources", name);

export interface Result extends Imported {
    /** The linter's problems, one text. */
    lint: string;
    /** The linter's notes. */
    remarks: Problem[];
    /** As the page would have them. */
    parsed: Lesson[];
    /** The text of a file of the only lesson, or of the lesson whose id is given. */
    text(path: string, id?: string): string;
    /** The notes as one text. */
    told: string;
}

export async function importNamed(format: Format, name: string): Promise<Result> {
    return importFiles(format, await readSource(sourceFolder(name)), name);
}

export function importFiles(
    format: Format,
    source: ReadonlyMap<string, FileContent>,
    sourceName = "course",
    there: ReadonlyMap<string, FileContent> = new Map(),
    part?: string,
): Result {
    const imported = importCourse({
        format,
        source,
        sourceName,
        target: { shown: "course", files: there },
        part,
        bundled,
    });
    const files = new Map([
        ...there,
        ...[...imported.files].map(([path, content]) => [`lessons/${path}`, content] as const),
    ]);
    const { problems } = lintCourse(files, lintedKinds, bundled);
    return {
        ...imported,
        remarks: problems.filter(problem => problem.note),
        lint: formatProblems(problems.filter(problem => !problem.note)),
        parsed: parseCourse(files, lintedKinds, { seed: "test" }).course.parts.flatMap(part => part.lessons),
        text(path, id = imported.lessons[0]!.id) {
            const { folder } = imported.lessons.find(lesson => lesson.id === id)!;
            return String(imported.files.get(`${folder}/${path}`));
        },
        told: formatProblems(imported.notes),
    };
}

/** A scenario of one step. */
export const scenario = (step: string, more: Record<string, string> = {}): Map<string, string> =>
    new Map(
        Object.entries({
            "index.json": JSON.stringify({
                title: "Small",
                details: {
                    steps: [{ title: "Only", text: "step.md", ...(more["verify.sh"] && { verify: "verify.sh" }) }],
                },
            }),
            "step.md": step,
            ...more,
        }),
    );

/** A Labspace of one section. */
export const labspace = (section: string, more: Record<string, string> = {}): Map<string, string> =>
    new Map(
        Object.entries({
            "labspace.yaml": "title: Small\nsections:\n  - title: Only\n    contentPath: only.md\n",
            "only.md": section,
            ...more,
        }),
    );
