/** The fields of `prepare`, which sets the scene of a lesson or of a step. */
import * as v from "valibot";
import { isWorkspacePath } from "../markdown/fences";

const command = v.pipe(v.string(), v.trim(), v.nonEmpty("must not be empty"));

/** "app.py" is in the workspace, "/etc/hosts" in the machine. */
export const isScenePath = (path: string): boolean => isWorkspacePath(path.startsWith("/") ? path.slice(1) : path);

const fields = {
    run: v.pipe(
        v.optional(v.array(command), []),
        v.description(
            "Shell commands, run one after the other with `sh` in the workspace folder, after the files are there. One that ends with another exit code than 0 stops the rest and is shown to the student. In a fresh machine they run again, so change the student's own files with `files` instead.",
        ),
    ),
    files: v.pipe(
        v.optional(
            v.record(
                v.pipe(
                    v.string(),
                    v.check(
                        isScenePath,
                        "must be a path in the workspace, or one that begins with a slash; without ./ or ..",
                    ),
                ),
                v.pipe(
                    v.string(),
                    v.check(isWorkspacePath, "must be the path of a file in prepare/, without ./ or .."),
                ),
            ),
            {},
        ),
        v.description(
            "Files to put there: where it goes (in the workspace, or `/etc/app.conf` in the machine) and, after the colon, its path in the lesson's folder prepare/. Files in the workspace are written once, so a reload keeps what the student made of them.",
        ),
    ),
    hidden: v.pipe(
        v.optional(v.boolean(), false),
        v.description(
            "true: the student is told only that setup ran, not what it did. For what is broken on purpose, to be found.",
        ),
    ),
};

const ahead = v.pipe(
    v.optional(v.boolean(), false),
    v.description(
        "true: the commands run once, when Drydock is set up, and the lesson opens in the machine as it was afterwards. For commands that take more than a few seconds, such as starting several containers. Where there is no such machine, as in courses opened from a file or with `--course`, they run when the lesson is opened.",
    ),
);

const needsContent = <Scene extends { run: string[]; files: object }>() =>
    v.check<Scene, string>(
        ({ run, files }) => run.length > 0 || Object.keys(files).length > 0,
        "needs `run` or `files`",
    );

const stepScene = v.pipe(v.strictObject(fields), needsContent());
const lessonScene = v.pipe(v.strictObject({ ...fields, ahead }), needsContent());

export type SceneFields = v.InferOutput<typeof stepScene>;

/** The field `prepare` of a lesson. */
export const prepareLesson = v.pipe(
    v.optional(lessonScene),
    v.description("Setup that runs when the lesson is opened, before the student begins."),
);

/** The field `prepare` of a step. */
export const prepareStep = v.pipe(
    v.optional(stepScene),
    v.description(
        "Setup that runs when the student reaches the step: the steps that it needs have passed, and it is the first that has not, or the student opens it. Its checks do not run before.",
    ),
);
