/** remix.yaml: the course whose lessons the parts list, and the changes to them. */
import * as v from "valibot";
import { textOf, type FileContent } from "../file-tree";
import { REMIX_FILE } from "../read/names";
import { line, name } from "../schema/schema";
import { YamlFile } from "../yaml/yaml-file";

/** In `from`, the course that comes with Drydock. */
export const OWN_COURSE = "drydock";

const replacementSchema = v.strictObject({
    text: v.pipe(v.optional(v.string()), v.description("Replaces the step's text below its heading.")),
    checks: v.pipe(
        v.optional(v.record(v.string(), v.unknown())),
        v.description("Fields of the step in checks.yaml. Each replaces the original's, and the others stay."),
    ),
    solve: v.pipe(v.optional(v.string()), v.description("Replaces the step's section of solve.sh.")),
    original: v.pipe(
        v.optional(line),
        v.description("A fingerprint of what you replaced, by which `lint` notices a correction. `lint` prints it."),
    ),
});

const changeSchema = v.strictObject({
    without: v.pipe(v.optional(v.array(name), []), v.description("The ids of steps to leave out.")),
    replace: v.pipe(v.optional(v.record(name, replacementSchema), {}), v.description("By the step's id.")),
});

export const remixSchema = v.strictObject({
    from: v.pipe(
        line,
        v.description(`The other course: \`${OWN_COURSE}\`, or its folder, relative to this course's: ../basics.`),
    ),
    assumes: v.pipe(
        v.optional(v.array(line), []),
        v.description(
            "Prerequisites that `lint` need not warn of: ids of lessons, or LESSON#STEP for a step that is left out.",
        ),
    ),
    changes: v.pipe(v.optional(v.record(v.string(), changeSchema), {}), v.description("By the lesson's id.")),
});

export type Replacement = v.InferOutput<typeof replacementSchema>;
export type Change = v.InferOutput<typeof changeSchema>;

export interface Remix extends v.InferOutput<typeof remixSchema> {
    yaml: YamlFile;
}

/** `remix` is undefined if the course has no remix.yaml, or one with `problems`. */
export function readRemix(files: ReadonlyMap<string, FileContent>): { remix?: Remix; problems: YamlFile["problems"] } {
    if (!files.has(REMIX_FILE)) return { problems: [] };
    const yaml = new YamlFile(REMIX_FILE, textOf(files.get(REMIX_FILE))).noteSurprises();
    const fields = yaml.value === undefined ? undefined : yaml.check(remixSchema);
    return { ...(fields && { remix: { ...fields, yaml } }), problems: yaml.problems };
}
