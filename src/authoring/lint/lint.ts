/** The linter: reports what the parser finds, and images that lessons require but the bundle lacks. */
import { GUEST_ARCHITECTURES } from "../../shared/domain/platform";
import type { ExpectationParser } from "../../course/format/parse/kinds";
import { closest } from "../../shared/text/closest";
import { textOf, type FileContent } from "../../course/format/file-tree";
import { canonicalImage, parseImage } from "../../shared/domain/image-reference";
import { adviceOn, spelled, type Shelf } from "../../sandbox/internet/hub/image-families";
import type { Course, Problem } from "../../course/format/lesson";
import { COURSE_FILE } from "../../course/format/parse/course-file";
import { parseCourse } from "../../course/format/parse/parse";
import type { ImageUse } from "../../course/format/requirements/image-uses";
import { CourseFiles } from "../../course/format/read/course-files";
import { choiceProblems } from "./lint-choices";
import { otherCauseProblems } from "./lint-drills";
import { pastedProblems, type PastedProblem } from "./lint-pasted";
import { placeholderProblems } from "./lint-placeholders";
import { setupFileNotes } from "./lint-setup-files";
import { svgNotes } from "./lint-svg";
import { translationProblems } from "./lint-translations";
import { usedImages } from "./lint-images";
import { lineProblem, typedLines } from "./lint-typed";
import { lessonFolders } from "../../course/format/read/lesson-folders";

/** A container image that lessons can count on. */
export interface BundledImage {
    ref: string;
    /** As Docker spells it: "amd64", "arm64". */ architecture: string;
}

export interface LintResult {
    course: Course;
    problems: Problem[];
}

export function lintCourse(
    saved: ReadonlyMap<string, FileContent>,
    kinds: ExpectationParser,
    bundled: readonly BundledImage[],
): LintResult {
    const files = CourseFiles.from(saved);
    const parsed = parseCourse(files, kinds, { seed: "lint" });
    const { course, problems, images, folders } = parsed;
    problems.push(...otherCauseProblems(files, kinds, parsed));
    const shelf = shelfOf(bundled);
    for (const image of images) problems.push(...imageProblems(image, bundled, shelf));
    const lessons = new Map(course.parts.flatMap(part => part.lessons).map(one => [folders.get(one.id), one]));
    for (const folder of lessonFolders(files).values()) {
        const file = `${folder}/solve.sh`;
        const script = files.get(file);
        const typed = typedLines(file, typeof script === "string" ? script : undefined);
        problems.push(...typed.flatMap(line => lineProblem(line) ?? []));
        const [lesson, checks] = [lessons.get(folder), `${folder}/checks.yaml`];
        if (lesson) problems.push(...choiceProblems(lesson, checks, textOf(files.get(checks))));
        if (lesson) problems.push(...setupFileNotes(lesson, folder, files));
        // a lesson with mistakes is looked at too, so that its author learns of everything at once
        const standIns = lesson?.requires.standIns ?? mentionsStandIns(folder, files);
        const told = new Set(
            images.flatMap(use => (use.file === `${folder}/lesson.md` ? canonicalImage(use.ref) : [])),
        );
        const ofImages: Problem[] = [];
        for (const use of usedImages(folder, files))
            if (!told.has(canonicalImage(use.ref)) && parseImage(use.ref).registry === "docker.io")
                for (const problem of imageProblems({ ...use, standIns }, bundled, shelf))
                    ofImages.push(use.needed ? problem : { ...problem, note: true });
        const pasted = pastedProblems(folder, files);
        // the parser reports some curly quotes in YAML itself
        const isNew = (one: Problem) =>
            !problems.some(({ code, ...at }) => code === one.code && placeOf(at) === placeOf(one));
        problems.push(...withRealCauses(ofImages, pasted).filter(one => ofImages.includes(one) || isNew(one)));
    }
    problems.push(...placeholderProblems(files), ...svgNotes(files), ...translationProblems(files));
    const located = problems.map(problem => files.located(problem));
    // "add it to requires.images" is no help where the image is not here
    const lacking = new Set(located.flatMap(one => (one.code === "lesson.image-not-bundled" ? placeOf(one) : [])));
    const wanted = located.filter(one => one.code !== "lesson.image-not-required" || !lacking.has(placeOf(one)));
    wanted.sort((one, other) => (one.file < other.file ? -1 : one.file > other.file ? 1 : one.line - other.line));
    return { course, problems: wanted };
}

const placeOf = ({ file, line }: Pick<Problem, "file" | "line">): string => `${file}:${line}`;

/** A pasted character makes another word look like the image's name. Its problem replaces that one, and is as severe. */
function withRealCauses(ofImages: readonly Problem[], pasted: readonly PastedProblem[]): Problem[] {
    const causedBy = ({ problem: { file }, commandLine }: PastedProblem): Problem[] =>
        ofImages.filter(one => one.file === file && one.line === commandLine);
    const caused = pasted.flatMap(causedBy);
    return [
        ...ofImages.filter(one => !caused.includes(one)),
        ...pasted.map(one => {
            const { note: _note, ...error } = one.problem;
            return causedBy(one).some(({ note }) => !note) ? error : one.problem;
        }),
    ];
}

/** For a lesson that cannot be read: whether it, its part or its course may let images stand in. */
const mentionsStandIns = (folder: string, files: ReadonlyMap<string, FileContent>): boolean =>
    [`${folder}/lesson.md`, `${folder}/../part.yaml`, COURSE_FILE].some(path => {
        const content = files.get(path.replace(/[^/]+\/\.\.\//, ""));
        return typeof content === "string" && /\bstandIns:\s*true\b/.test(content);
    });

function imageProblems(
    { ref, standIns, file, line }: ImageUse,
    bundled: readonly BundledImage[],
    shelf: Shelf,
): Problem[] {
    const found = bundled.filter(image => canonicalImage(image.ref) === canonicalImage(ref));
    const problem = (code: string, message: string, advice: string) => [{ file, line, code, message, advice }];
    if (found.length === 0) {
        const { registry, repository, tag } = parseImage(ref);
        const known = registry === "docker.io" && tag !== undefined ? adviceOn(repository, tag, shelf) : undefined;
        if (known?.standIn && (standIns || known.always)) return [];
        const near = known?.meant?.image ?? known?.nearest;
        const spelledNear = near
            ? spelled(near)
            : closest(
                  ref,
                  bundled.map(image => image.ref),
              );
        const advice = [
            ...(known?.standIn
                ? [
                      `Use ${spelled(known.standIn)}, or write "standIns: true" below requires in lesson.md, and it answers for ${ref}.`,
                  ]
                : spelledNear !== undefined
                  ? [known?.meant ? `Did you mean ${spelledNear}?` : `The nearest image here is ${spelledNear}.`]
                  : []),
            ...(known?.standIn
                ? []
                : [`docs/reference/catalogue.md lists all; \`npm run drydock -- bundle add image ${ref}\` adds it.`]),
        ];
        return problem(
            "lesson.image-not-bundled",
            `The sandbox does not have the image ${ref}${known?.because === undefined ? "" : ` (${known.because})`}.`,
            advice.join(" "),
        );
    }
    if (found.some(image => GUEST_ARCHITECTURES.includes(image.architecture))) return [];
    return problem(
        "lesson.image-other-platform",
        `The image ${ref} was built for ${found.map(image => image.architecture).join(", ")}, but the guest runs only linux/amd64 and linux/386.`,
        "Use an image built for linux/amd64.",
    );
}

/** Of Docker Hub's images. */
export function shelfOf(bundled: readonly BundledImage[]): Shelf {
    const shelf = new Map<string, string[]>();
    for (const { ref } of bundled) {
        const { registry, repository, tag } = parseImage(ref);
        if (registry === "docker.io" && tag !== undefined)
            shelf.set(repository, [...(shelf.get(repository) ?? []), tag]);
    }
    return shelf;
}

export function standInFor(ref: string, shelf: Shelf): string | undefined {
    const { registry, repository, tag } = parseImage(ref);
    if (registry !== "docker.io" || tag === undefined) return undefined;
    const { standIn } = adviceOn(repository, tag, shelf);
    return standIn && spelled(standIn);
}

/** For people to read, and for editors to find the place: file:line comes first. */
export function formatProblems(problems: readonly Problem[]): string {
    return problems
        .map(
            ({ file, line, code, message, advice, note }) =>
                `${file}:${line}: ${note ? "note: " : ""}${message} [${code}]\n    ${advice}`,
        )
        .join("\n");
}

/** Throws a RangeError with a sentence when the text is not a list of images. */
export function parseImageList(text: string): BundledImage[] {
    if (!text.trimStart().startsWith("[")) {
        return text
            .split(/[\s,]+/)
            .filter(word => word !== "")
            .map(word => {
                const [ref = "", architecture = "amd64"] = word.split("=");
                return { ref, architecture };
            });
    }
    const list: unknown = JSON.parse(text);
    return (list as unknown[]).map((entry, index) => {
        if (typeof entry === "string") return { ref: entry, architecture: "amd64" };
        const { ref, architecture } = (entry ?? {}) as Partial<BundledImage>;
        if (typeof ref !== "string" || typeof architecture !== "string")
            throw new RangeError(`entry ${index + 1} is not {"ref", "architecture"}`);
        return { ref, architecture };
    });
}
