/** `prepare: { ahead: true }`: the lesson's scene is set once for everybody, when Drydock is set up. */
import type { FileContent } from "../file-tree";
import type { LessonHeader } from "../schema/schema";
import { substitute, type Variables } from "../variables";
import type { YamlFile } from "../yaml/yaml-file";

type Files = ReadonlyMap<string, FileContent>;

/** Whether the scene is set ahead; if its author asks for it in vain, a problem says why. `files` and `base` as written. */
export function isAhead(
    { prepare }: LessonHeader,
    yaml: YamlFile,
    { files, base, variables }: { files: Files; base: Files; variables: Variables },
): boolean {
    if (!prepare?.ahead) return false;
    const problem = (message: string, advice: string) => {
        yaml.problem(["prepare", "ahead"], "lesson.not-ahead", message, advice);
        return false;
    };
    if (prepare.run.length === 0)
        return problem("There are no commands to run ahead.", "Remove `ahead`: files alone take no time.");
    const inMachine = [...files].flatMap(([path, content]) => (/^(start|prepare)\//.test(path) ? [content] : []));
    const varies = (text: FileContent) => typeof text === "string" && substitute(text, variables) !== text;
    if ([...prepare.run, ...base.values(), ...inMachine].some(varies))
        return problem(
            "The setup differs from student to student, so it cannot be prebuilt.",
            "Remove `ahead`, or use no `vars` in its commands, in prepare/ and in start/.",
        );
    return true;
}
