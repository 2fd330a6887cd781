/** Docker Labspaces: labspace.yaml, a Markdown file for each section, and the project's files. */
import { posix } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { isWorkspacePath } from "../../../course/format/markdown/fences";
import type { FileContent } from "../../../course/format/file-tree";
import { YamlFile } from "../../../course/format/yaml/yaml-file";
import { lessonAddress } from "../address";
import type { LessonDraft, StepDraft } from "../draft";
import { imagesIn } from "../images";
import { kubernetesNeed } from "../kubernetes";
import { convertLabspaceText } from "./labspace-prose";
import { findVariables } from "./labspace-variables";
import { noteOutside } from "../outside";
import { pictureTaker } from "../pictures";
import type { Code } from "../prose";
import type { ImportReport, Place } from "../report";
import { byName, textOf, within, type SourceFiles } from "../source";
import { StepBuilder } from "../step";
import { asTitle, nameFor, oneLine } from "../words";

interface Section {
    title: string;
    file: string;
    text: string;
    place: Place;
}

/** `file`: its labspace.yaml. `taken`: names of the lessons that are there. Throws "import.bad-yaml" and "import.no-steps". */
export function convertLabspace(
    files: SourceFiles,
    file: string,
    taken: Set<string>,
    report: ImportReport,
): LessonDraft {
    const folder = posix.dirname(file) === "." ? "" : posix.dirname(file);
    const yaml = new YamlFile(file, textOf(files, file)!);
    const [mistake] = yaml.problems;
    if (mistake)
        throw new DrydockError("import.bad-yaml", `${file}:${mistake.line}: ${mistake.message}`, mistake.advice);
    const place = (...path: (string | number)[]): Place => ({ file, line: yaml.lineOf(path) });
    const title = asTitle(stringAt(yaml.value, "title") ?? "") || "Imported labspace";
    const { project, start: lessonFiles } = projectFiles(files, rootOf(file));
    const sections = sectionsOf(files, folder, yaml, report);
    if (sections.length === 0)
        throw new DrydockError(
            "import.no-steps",
            `${file} names no section that can be read.`,
            'List the Markdown files below "sections", each with title and contentPath.',
        );

    const variables = findVariables(sections, report);
    const services = servicesOf(yaml);
    const saved = new Set(
        sections.flatMap(({ text }) =>
            [...text.matchAll(/save-as=["']?(?:\.\/)?([^\s"']+)/g)].map(([, path]) => path!),
        ),
    );
    const terminals = new Map<string, number>();
    const ids = new Set<string>();
    const builder = new StepBuilder(lessonFiles, report);
    const texts: Code[] = [];
    for (const [path, content] of lessonFiles)
        if (typeof content === "string")
            texts.push({ text: content, place: { file: path.replace(/^start\//, project), line: 1 } });
    const steps = sections.map((section, index): StepDraft => {
        const { title, file, text, place } = section;
        const id = nameFor(title, ids, `section-${index + 1}`);
        const converted = convertLabspaceText(text, {
            file,
            report,
            title,
            picture: pictureTaker(files, [rootOf(yaml.file), "", posix.dirname(file), folder], lessonFiles),
            knows: path => saved.has(path) || lessonFiles.has(`start/${path}`),
            services,
            terminals,
            variables,
        });
        texts.push(...converted.code);
        return builder.build({ ...converted, id, title, place, files: [file] });
    });
    const kubernetes = kubernetesNeed(texts);
    noteOutside(texts, report, kubernetes !== undefined);
    report.add(
        "import.made-up",
        place(),
        "The lesson format asks for difficulty, minutes and objectives. They became beginner, five minutes a section, and the sections' titles.",
        "Correct them at the top of lesson.md.",
    );
    const pages = [...services.values()].flatMap(({ title, address }) =>
        address === undefined ? [] : [`[${title}](${address})`],
    );
    const summary = oneLine(stringAt(yaml.value, "description") ?? "") || `${title}: a labspace.`;
    return {
        place: place(),
        name: nameFor(title, taken, "labspace"),
        title,
        summary,
        difficulty: "beginner",
        minutes: Math.min(90, 5 * steps.length),
        objectives: [...new Set(steps.map(step => step.title))],
        introduction: [summary, ...(pages.length > 0 ? [`Pages of this lesson: ${pages.join(", ")}.`] : [])].join(
            "\n\n",
        ),
        steps,
        ending: "",
        kubernetes,
        scene: undefined,
        vars: Object.fromEntries(
            [...variables.values()].flatMap(({ name, choose }) => (choose ? [[name, { choose }] as const] : [])),
        ),
        files: lessonFiles,
        images: imagesIn(texts),
        panes: undefined,
    };
}

/** The labspace.yaml of each. One within the folder of another is a file of that one. Throws "import.no-labspace". */
export function labspacesIn(files: SourceFiles): string[] {
    const depth = (path: string) => path.split("/").length;
    const all = [...files.keys()]
        .filter(path => /(?:^|\/)labspace\.ya?ml$/.test(path) && textOf(files, path) !== undefined)
        .sort((one, other) => depth(one) - depth(other));
    const found = all.filter((path, index) => !all.slice(0, index).some(outer => path.startsWith(rootOf(outer))));
    if (found.length > 0) return found.sort(byName);
    throw new DrydockError(
        "import.no-labspace",
        "There is no labspace.yaml in this folder, nor in a folder below it.",
        "Give the folder of the Labspace: the one that holds labspace.yaml, or the folder above it.",
    );
}

/** What the paths of a Labspace's files begin with: "" or "labs/first/". */
const rootOf = (description: string): string => description.replace(/(?<=^|\/)(?:\.?labspace\/)?[^/]*$/, "");

/** As the student's files. `project`: what their paths in the source begin with. project/ if there is one; otherwise everything beside the description that is not the Labspace's own. */
function projectFiles(files: SourceFiles, above: string): { project: string; start: Map<string, FileContent> } {
    const project = [...files.keys()].some(path => path.startsWith(`${above}project/`))
        ? `${above}project/`
        : undefined;
    const own =
        /^(?:\.?labspace(?:\/|\.ya?ml$)|\.github\/|\.git|README|LICENSE|compose\.override\.ya?ml$|CLAUDE|AGENTS|\.claude\/|docs\/|[^/]*\.md$)/i;
    const start = new Map<string, FileContent>();
    for (const [path, content] of files) {
        if (!path.startsWith(project ?? above)) continue;
        const below = path.slice((project ?? above).length);
        if (project === undefined && own.test(below)) continue;
        if (isWorkspacePath(below)) start.set(`start/${below}`, content);
    }
    return { project: project ?? above, start };
}

function sectionsOf(files: SourceFiles, folder: string, yaml: YamlFile, report: ImportReport): Section[] {
    const listed = Reflect.get(Object(yaml.value), "sections") as unknown;
    if (!Array.isArray(listed)) return [];
    return listed.flatMap((section: unknown, index): Section[] => {
        const place = { file: yaml.file, line: yaml.lineOf(["sections", index]) };
        const path = stringAt(section, "contentPath");
        const places =
            path === undefined ? [] : [within(folder, path), within(rootOf(yaml.file), path), within("", path)];
        const file = places.find(place => textOf(files, place) !== undefined);
        const title = asTitle(stringAt(section, "title") ?? "") || `Section ${index + 1}`;
        if (file !== undefined) return [{ title, file, text: textOf(files, file)!, place: { file, line: 1 } }];
        report.add(
            "import.missing",
            place,
            `The text ${path ?? `of section ${index + 1}`} is missing.`,
            "Correct contentPath, or add the file and import again.",
        );
        return [];
    });
}

export interface Service {
    title: string;
    /** As a lesson links to it; undefined if it cannot. */
    address: string | undefined;
}

function servicesOf(yaml: YamlFile): Map<string, Service> {
    const listed = Reflect.get(Object(yaml.value), "services") as unknown;
    if (!Array.isArray(listed)) return new Map();
    return new Map(
        listed.flatMap((service: unknown): [string, Service][] => {
            const id = stringAt(service, "id");
            const url = stringAt(service, "url");
            if (id === undefined) return [];
            return [
                [
                    id,
                    {
                        title: oneLine(stringAt(service, "title") ?? id),
                        address: url === undefined ? undefined : lessonAddress(url),
                    },
                ],
            ];
        }),
    );
}

export function stringAt(value: unknown, key: string): string | undefined {
    const found: unknown = typeof value === "object" && value !== null ? Reflect.get(value, key) : undefined;
    return typeof found === "string" && found.trim() !== "" ? found : undefined;
}
