/** A lesson on its way into a course's folder. */
import type { FileContent } from "../../course/format/file-tree";
import { writeYaml } from "../../course/format/yaml/write-yaml";
import type { Lack } from "./kubernetes-lacks";
import type { Place } from "./report";

/** `prepare` as the lesson format has it. */
export interface Scene {
    /** Where a file goes, and its path in the lesson's folder prepare/. */
    files: Record<string, string>;
    run: string[];
    hidden: boolean;
}

/** A file that the solution saves. */
export interface Save {
    /** Below solution/. */
    from: string;
    /** In the workspace. */
    path: string;
}

export const saveLine = ({ from, path }: Save): string => `#: save ${from}${from === path ? "" : ` as ${path}`}`;

export interface StepDraft {
    /** Of its text, or of its entry in the source's list. */
    place: Place;
    id: string;
    title: string;
    markdown: string;
    scene: Scene | undefined;
    questions?: Record<string, unknown>;
    expect: Record<string, unknown>[];
    /** Three. */
    hints: string[];
    /** Lines of solve.sh. */
    solve: string[];
    saves: Save[];
}

export interface LessonDraft {
    /** Of the file that describes it. */
    place: Place;
    /** The second half of the lesson's id. */
    name: string;
    title: string;
    summary: string;
    difficulty: "beginner" | "intermediate" | "advanced";
    minutes: number;
    objectives: string[];
    introduction: string;
    steps: StepDraft[];
    /** Shown when the last step has passed. */
    ending: string;
    /** Why it needs Kubernetes, after "needs Kubernetes:"; undefined if it does not. */
    kubernetes: { place: Place; because: string; lacks: Lack[] } | undefined;
    scene: Scene | undefined;
    /** Values that differ from student to student. */
    vars: Record<string, { choose: string[] }>;
    /** By path in the lesson's folder: start/, prepare/, pictures/. */
    files: Map<string, FileContent>;
    /** Images that the lesson uses, as the source spells them. */
    images: { ref: string; place: Place }[];
    /** Open at the start; the format's own choice if undefined. */
    panes: string[] | undefined;
}

/** The lesson's files by path in its folder. `images`: those that the sandbox has, or has a stand-in for. */
export function draftFiles(
    draft: LessonDraft,
    part: string,
    { images, standIns }: { images: readonly string[]; standIns: boolean },
): Map<string, FileContent> {
    const requires = { ...(images.length > 0 && { images }), ...(standIns && { standIns }) };
    const header = {
        id: `${part}/${draft.name}`,
        title: draft.title,
        summary: draft.summary,
        version: 1,
        difficulty: draft.difficulty,
        minutes: draft.minutes,
        objectives: draft.objectives,
        ...(Object.keys(requires).length > 0 && { requires }),
        ...(draft.kubernetes && { cluster: { kubernetes: true } }),
        ...(draft.panes && { open: { panes: draft.panes } }),
        ...(Object.keys(draft.vars).length > 0 && { vars: draft.vars }),
        ...(draft.scene && { prepare: sceneFields(draft.scene) }),
    };
    const prose = [
        draft.introduction,
        ...draft.steps.map(({ id, title, markdown }) => `## ${title} {#${id}}\n\n${markdown}`.trimEnd()),
        draft.ending === "" ? "" : `{passed}\n\n${draft.ending}`,
    ];
    const checks = Object.fromEntries(
        draft.steps.map(({ id, title, scene, questions, expect, hints }) => [
            id,
            {
                goal: title,
                ...(scene && { prepare: sceneFields(scene) }),
                ...(questions && { questions }),
                expect,
                hints,
            },
        ]),
    );
    const solve = draft.steps.map(({ id, solve }) => `## step: ${id}\n${solve.join("\n")}\n`);
    return new Map<string, FileContent>([
        ["lesson.md", `---\n${writeYaml(header)}---\n\n${prose.filter(text => text !== "").join("\n\n")}\n`],
        ["checks.yaml", writeYaml(checks)],
        ["solve.sh", `# What a machine types to pass the lesson.\n\n${solve.join("\n")}`],
        ...draft.files,
    ]);
}

const sceneFields = ({ files, run, hidden }: Scene) => ({
    ...(Object.keys(files).length > 0 && { files }),
    ...(run.length > 0 && { run }),
    ...(hidden && { hidden }),
});
