/** In place of verify/test-project.ts. */
import type { Lesson } from "../../../../src/course/format/lesson";
import { decodeText } from "../../../../src/shared/bytes/bytes";

/** The paths of each submission that was tested. */
export const tested: string[][] = [];

export async function testProject({ steps }: Lesson, files: Map<string, Uint8Array>) {
    tested.push([...files.keys()].sort());
    const dockerfile = decodeText(files.get("Dockerfile") ?? new Uint8Array());
    if (dockerfile.includes("CRASH")) throw new Error("The VM did not start.");
    const passes = (isHidden: boolean) => dockerfile.includes(isHidden ? "USER" : "FROM");
    const items = steps.map(({ id, hiddenItem = false }) => [id, { status: passes(hiddenItem) ? "passed" : "failed" }]);
    return { items: Object.fromEntries(items.filter(([id]) => id !== "report")), notes: [] };
}
