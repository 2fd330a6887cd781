/** Turns what the student does in a challenge, apart from the terminals, into events. */
import { overriding } from "../../../shared/overriding";
import type { Readable } from "../../../shared/state/store";
import type { LessonState, StepState } from "../../../course/runner/runner";
import type { SceneState } from "../../../course/runner/lesson-setups";
import { written } from "../../../course/format/packaging/written-content";
import { isPath } from "../../../course/workspace/saved-files";
import type { Workspace } from "../../../course/workspace/workspace";
import type { RecordedEvent } from "../recording";

export interface RecordedLesson {
    engine: Readable<Pick<LessonState, "lesson" | "steps" | "answers" | "scenesSet">>;
    scenes: Readable<ReadonlyMap<string, SceneState>>;
    workspace: Workspace;
}

/** Returns the workspace for the editor to use. What the setup and the guest write is not recorded: a replay repeats it. */
export function recordChallenge(
    { engine, scenes, workspace }: RecordedLesson,
    seed: string,
    add: (event: RecordedEvent) => void,
): Workspace {
    let before = engine.state;
    engine.subscribe(state => {
        const [last, at] = [before, Date.now()];
        before = state;
        for (const [question, text] of Object.entries(state.answers))
            if (last.answers[question] !== text) add({ kind: "answer", at, question, text });
        for (const [step, now] of Object.entries(state.steps)) {
            const then = last.steps[step];
            if (now.kind === "checking" && then?.kind !== "checking") add({ kind: "check", at, step, seed });
            if (now.kind === "passed" && hasJustPassed(now, then))
                add({ kind: "passed", at: Math.max(at, now.at), step, seed });
        }
    });

    scenes.subscribe(state => {
        for (const [step, { kind }] of state)
            if (kind === "setting" || kind === "set")
                add({ kind: "setup", at: Date.now(), step, keepFiles: engine.state.scenesSet[step] === true, seed });
    });

    workspace.changes(({ kind, path, by }) => {
        // a recording cannot name every file that a program can create
        if (by !== "reset" || !isPath(path)) return;
        const bytes = kind === "changed" ? workspace.contents().get(path) : undefined;
        const at = Date.now();
        add(bytes ? { kind: "write", at, path, content: written(bytes) } : { kind: "remove", at, path });
    });
    workspace.folderChanges(({ kind, path }) => {
        if (isPath(path)) add({ kind: kind === "changed" ? "folder" : "remove", at: Date.now(), path });
    });
    const { trash } = workspace;
    return overriding<Workspace>(workspace, {
        trash: overriding(trash, {
            reset: options => trash.reset({ ...options, recordable: true }),
            restore: (id, options) => trash.restore(id, { ...options, recordable: true }),
        }),
        // a recording has no modes, so a file gets none that its replay would lack
        write(path, content) {
            add({ kind: "write", at: Date.now(), path, content: written(content) });
            return workspace.write(path, content);
        },
        async create(path, kind) {
            await workspace.create(path, kind);
            const at = Date.now();
            add(kind === "folder" ? { kind, at, path } : { kind: "write", at, path, content: "" });
        },
        rename(path, to) {
            add({ kind: "rename", at: Date.now(), path, to });
            return workspace.rename(path, to);
        },
        remove(path) {
            add({ kind: "remove", at: Date.now(), path });
            return workspace.remove(path);
        },
    });
}

/** False for a pass that came with a checkpoint, and after "Check again" was cancelled or failed. */
function hasJustPassed(now: Extract<StepState, { kind: "passed" }>, then: StepState | undefined): boolean {
    if (now.results.length === 0 || now.results.some(({ result }) => result.status !== "pass")) return false;
    return then?.kind === "checking" ? now.attempts > then.attempts : then?.kind !== "passed";
}
