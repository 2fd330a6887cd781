import type { Scenes } from "../../../course/runner/lesson-setups";
import type { LessonInHand } from "../lesson/open-lesson";

/**
 * Follows what an author writes while taking a lesson as a student. The result gives the paths of those files, without
 * the ones that setups write. `isReady`: before that, a machine reports only what it came with.
 */
export function followTriedFiles(
    { engine, workspace, scenes }: Pick<LessonInHand, "engine" | "workspace"> & { scenes: Pick<Scenes, "state"> },
    isReady: () => boolean,
): () => string[] {
    const { lesson } = engine.state;
    const ofSetups = [lesson, ...lesson.steps].flatMap(({ prepare }) => prepare?.files.map(({ path }) => path) ?? []);
    const written = new Set<string>();
    workspace.changes(({ path, by }) => {
        const isSettingUp = [...scenes.state.values()].some(({ kind }) => kind === "setting");
        if (by === "guest" && isReady() && !isSettingUp) written.add(path);
        if (by === "editor" && !(isSettingUp && ofSetups.includes(path))) written.add(path);
    });
    return () => {
        const contents = workspace.contents();
        return [...written].filter(path => contents.has(path));
    };
}
