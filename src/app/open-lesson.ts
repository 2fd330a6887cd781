/** An open lesson with its engine, files and checks, built from the real parts. */
import type { DrydockError } from "../base/errors";
import { LessonScenes } from "../engine/lesson-scenes";
import type { LiveEngine } from "../engine/engine";
import { createEngine } from "../engine/lesson-engine";
import { Transcript } from "../engine/transcript";
import type { CommandRecord } from "../checks/check";
import { keptTranscripts } from "../storage/kept-transcripts";
import { createStepChecker, type StepChecker, type Surroundings } from "../engine/step-checker";
import type { Storage } from "../storage/memory";
import type { OpenLesson } from "../ui/open-lesson";
import { createWorkspace } from "../workspace/create-workspace";
import type { LoadedLesson } from "./lessons";

export interface LessonInHand extends OpenLesson {
    readonly engine: LiveEngine;
    readonly checker: StepChecker;
    readonly scenes: LessonScenes;
}

export async function openLesson(
    { lesson, part, previous, next }: LoadedLesson,
    storage: Storage,
    surroundings: Surroundings,
    onProblem: (error: DrydockError) => void,
): Promise<LessonInHand> {
    const checker = createStepChecker(surroundings);
    const scenes = new LessonScenes(lesson);
    const transcript = new Transcript(lesson.id, keptTranscripts());
    transcript.problems.listen(onProblem);
    const onCommand = (record: CommandRecord) => transcript.command(record);
    const mayCheck = (step: string) => scenes.allows(step);
    const [workspace, engine] = await Promise.all([
        createWorkspace({ lesson: lesson.id, start: lesson.start, store: storage.workspace }),
        createEngine({ lesson, progress: storage.progress, check: checker.check, mayCheck, onCommand, onProblem }),
    ]);
    scenes.follow(engine, workspace);
    transcript.follow(engine);
    workspace.changes(() => engine.checkSoon());
    return { engine, workspace, checker, scenes, transcript, part, previous, next };
}
