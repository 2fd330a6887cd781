/** Takes a part of a YAML file out for editing, and back in, as it is written: 1.10 is not 1.1. */
import { isMap, isNode, parseDocument, stringify } from "yaml";
import { DrydockError } from "../../../shared/errors";

/** undefined if the text has nothing there. */
export function writtenAt(text: string, path: readonly string[]): string | undefined {
    const node = parseDocument(text).getIn(path, true);
    return isNode(node) ? stringify(node, { lineWidth: 0 }) : undefined;
}

/** `written`: the value for `setInYaml`. Throws "yaml.no-fields". */
export function readFields(typed: string): { written: unknown; fields: Record<string, unknown> } {
    const document = parseDocument(typed);
    const [error] = document.errors;
    if (!error && isMap(document.contents))
        return { written: document.contents, fields: document.toJS() as Record<string, unknown> };
    throw new DrydockError(
        "yaml.no-fields",
        error
            ? `The YAML has a mistake: ${error.message.split("\n")[0]!.replace(/:$/, "")}.`
            : "The YAML has no fields.",
        'Write each field on a line of its own, as in "points: 5".',
    );
}
