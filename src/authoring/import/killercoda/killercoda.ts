/** A Killercoda or Katacoda scenario: a folder with index.json. */
import { posix } from "node:path";
import { DrydockError } from "../../../shared/errors";
import type { FileContent } from "../../../course/format/file-tree";
import type { LessonDraft, StepDraft } from "../draft";
import { inWorkspace } from "../home-folder";
import { imagesIn } from "../images";
import { JsonFile } from "../json-file";
import { workspacePath } from "./katacoda-editor";
import { withoutKatacodaHosts } from "./katacoda-hosts";
import { putAssets } from "./killercoda-assets";
import type { ScenarioFolder } from "./killercoda-layout";
import { convertKillercoda, type KillercodaText } from "./killercoda-prose";
import { readScript, scriptsFor, type ScriptReader } from "./killercoda-scripts";
import { kubernetesNeed } from "../kubernetes";
import { noteOutside } from "../outside";
import { pictureTaker } from "../pictures";
import type { Code } from "../prose";
import type { ImportReport, Place } from "../report";
import { SceneBuilder } from "../setup";
import { textOf, within, type SourceFiles } from "../source";
import { asOneLine } from "../shell-lines";
import { StepBuilder, type StepSource } from "../step";
import { asTitle, nameFor, oneLine } from "../words";

type Text = KillercodaText & { file: string };

/** `taken`: names of the lessons that are there. Throws "import.bad-json" and "import.no-steps". */
export function convertScenario(
    files: SourceFiles,
    { folder, title: given }: ScenarioFolder,
    taken: Set<string>,
    report: ImportReport,
): LessonDraft {
    const json = new JsonFile(posix.join(folder, "index.json"), textOf(files, posix.join(folder, "index.json")) ?? "");
    const place = (...path: (string | number)[]): Place => ({ file: json.file, line: json.lineOf(...path) });
    const title = asTitle(given ?? json.string("title") ?? posix.basename(folder)) || "Imported scenario";
    const lessonFiles = new Map<string, FileContent>();
    const texts: Code[] = [];
    const reader: ScriptReader = { files, folder, json, report, texts };

    const scene = new SceneBuilder(lessonFiles);
    putAssets(reader, scene, lessonFiles);
    scriptsFor(reader, ["details", "intro"], "intro", scene);
    const editor = editorFiles(json, lessonFiles);

    const read = (path: (string | number)[], isStep: boolean, heading?: string): Text | undefined => {
        const named = json.string(...path);
        if (named === undefined) return undefined;
        const file = within(folder, named);
        const text = textOf(files, file);
        if (file === undefined || text === undefined) {
            report.add(
                "import.missing",
                place(...path),
                `The text ${named} is missing.`,
                "Add the file, or write the step's text in lesson.md.",
            );
            return undefined;
        }
        const folders = [posix.dirname(file), folder, posix.join(folder, "assets"), ""];
        const picture = pictureTaker(files, folders, lessonFiles);
        const here = withoutKatacodaHosts(inWorkspace(text, file, report), file, report);
        const converted = convertKillercoda(here, { file, report, title: heading, picture, editor, isStep });
        texts.push(...converted.code);
        return { ...converted, file };
    };

    const count = json.count("details", "steps");
    const intro = read(["details", "intro", "text"], count === 0, json.string("title"));

    const builder = new StepBuilder(lessonFiles, report);
    const ids = new Set<string>();
    const steps: StepDraft[] = [];
    for (let index = 0; index < count; index++) {
        const path = ["details", "steps", index];
        const stepTitle = asTitle(json.string(...path, "title") ?? "") || `Step ${index + 1}`;
        const id = nameFor(stepTitle, ids, `step-${index + 1}`);
        const stepScene = new SceneBuilder(lessonFiles);
        scriptsFor(reader, path, id, stepScene);
        const text = read([...path, "text"], true, stepTitle);
        const answer = read([...path, "answer"], false);
        steps.push(
            builder.build({
                ...contentOf(text, answer),
                id,
                title: stepTitle,
                place: place(...path),
                before: index === 0 ? intro : undefined,
                verify: readVerify(reader, path),
                scene: stepScene.scene,
            }),
        );
    }
    if (steps.length === 0) {
        if (!intro)
            throw new DrydockError(
                "import.no-steps",
                `${json.file} has neither steps nor an introduction.`,
                'Add "details" with "steps", as in https://killercoda.com/creators.',
            );
        const id = nameFor(title, ids, "step-1");
        const verify = readVerify(reader, ["details", "intro"]);
        steps.push(builder.build({ ...contentOf(intro), id, title, place: place("details"), verify }));
    }
    const finish = read(["details", "finish", "text"], false);
    for (const field of ["foreground", "background"])
        if (json.string("details", "finish", field) !== undefined)
            report.add(
                "import.left-out",
                place("details", "finish", field),
                "Nothing runs after the last step of a lesson.",
                "Do it in a step's prepare, or leave it out.",
            );
    const credits = json.string("details", "intro", "credits");
    const image = json.string("backend", "imageid");
    const machine = image === undefined ? undefined : { image, place: place("backend", "imageid") };
    const kubernetes = kubernetesNeed(texts, machine);
    if (!kubernetes) aboutMachine(json, report);
    noteOutside(texts, report, kubernetes !== undefined);

    return {
        place: place(),
        name: nameFor(title, taken, "scenario"),
        title,
        summary: oneLine(json.string("description") ?? "") || `${title}: a scenario from Killercoda.`,
        difficulty: difficultyOf(json, report),
        minutes: minutesOf(json, steps.length),
        objectives: [...new Set(steps.map(step => step.title))],
        introduction: [count > 0 && intro?.markdown, credits && `Credits: ${credits}`].filter(Boolean).join("\n\n"),
        steps,
        ending: finish?.markdown ?? "",
        kubernetes,
        scene: scene.scene,
        vars: {},
        files: lessonFiles,
        images: imagesIn(texts),
        panes: json.string("interface", "layout") === "ide" ? ["editor", "terminal", "preview"] : undefined,
    };
}

/** The files that the editor has at the start: assets, and the empty ones that Katacoda makes for `files`. */
function editorFiles(json: JsonFile, lessonFiles: ReadonlyMap<string, FileContent>): Map<string, string> {
    const editor = new Map<string, string>();
    for (let index = 0; index < json.count("files"); index++)
        editor.set(workspacePath(json.string("files", index) ?? ""), "");
    for (const [path, content] of lessonFiles)
        if (path.startsWith("start/") && typeof content === "string") editor.set(path.slice("start/".length), content);
    return editor;
}

/** `answer`: Katacoda's solution, in a file of its own. */
function contentOf(text: Text | undefined, answer?: Text): Omit<StepSource, "id" | "title" | "place"> {
    const solutions = [text?.solution, answer].filter(one => one !== undefined);
    // a solution often repeats what the text has typed, which would fail the second time
    const shown = (text?.commands ?? []).map(({ command }) => asOneLine(command));
    const hidden = solutions.flatMap(one => one.commands).filter(({ command }) => !shown.includes(asOneLine(command)));
    return {
        markdown: text?.markdown ?? "",
        files: [text?.file, answer?.file].filter(file => file !== undefined),
        commands: [...(text?.commands ?? []), ...hidden],
        saved: [...(text?.saved ?? []), ...solutions.flatMap(one => one.saved)],
        help: [...(text?.help ?? []), { kind: "solution", markdown: answer?.markdown ?? "" }],
        quizzes: text?.quizzes ?? [],
    };
}

function readVerify(reader: ScriptReader, path: (string | number)[]): string | undefined {
    const { json, report } = reader;
    const named = json.string(...path, "verify");
    if (named === undefined) return undefined;
    const text = readScript(reader, named);
    if (text !== undefined && /^\s*[^\s#]/m.test(text)) return text;
    report.add(
        "import.missing",
        { file: json.file, line: json.lineOf(...path, "verify") },
        `The script ${named}, which checks this step, ${text === undefined ? "is missing" : "has no commands"}.`,
        "Add it and import again, or write the step's checks in checks.yaml.",
    );
    return undefined;
}

function aboutMachine(json: JsonFile, report: ImportReport): void {
    const image = json.string("backend", "imageid");
    if (image !== undefined && !/^(?:ubuntu|debian|docker)/i.test(image))
        report.add(
            "import.left-out",
            { file: json.file, line: json.lineOf("backend", "imageid") },
            `The scenario asks for the machine "${image}". The sandbox is always Debian with Docker${/kube|k3s|k8s/i.test(image) ? ", without Kubernetes" : ""}.`,
            "Rewrite what needs more than that.",
        );
}

function difficultyOf(json: JsonFile, report: ImportReport): LessonDraft["difficulty"] {
    const said = json.string("difficulty")?.toLowerCase() ?? "";
    if (/begin|easy|basic/.test(said)) return "beginner";
    if (/inter|medium|moderate/.test(said)) return "intermediate";
    if (/adv|hard|expert/.test(said)) return "advanced";
    report.add(
        "import.made-up",
        { file: json.file, line: 1 },
        "The lesson format asks for difficulty, minutes and objectives. They became beginner, five minutes a step, and the steps' titles.",
        "Correct them at the top of lesson.md.",
    );
    return "beginner";
}

function minutesOf(json: JsonFile, steps: number): number {
    const said = Number(/\d+/.exec(json.string("time") ?? "")?.[0] ?? 0);
    return Math.min(90, said > 0 ? said : 5 + 5 * steps);
}
