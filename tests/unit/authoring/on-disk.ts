/** A course written to a folder of its own, as an instructor has it. */
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { FileContent } from "../../../src/course/format/file-tree";
import { course } from "../course/format/fixture";

export const aboutMine = "id: my-course\ntitle: My course\nsummary: What it is.\n";

/** The fixture's own kind of `answer` in the words of the real one. */
const real = (content: FileContent): FileContent =>
    typeof content === "string"
        ? content.replace("question: order, is: that", "question: order, accept: [that]")
        : content;

/** Returns the folder, whose name ends in `name`. `more`: path below it -> content; the small course is there too. */
export function onDisk(name: string, more: Record<string, FileContent> = {}, files = course()): string {
    const folder = join(mkdtempSync(join(tmpdir(), "drydock-course-")), name);
    mkdirSync(folder);
    const all = [...files].map(([path, content]) => [path.replace(/^lessons\//, ""), real(content)] as const);
    for (const [path, content] of [...all, ...Object.entries(more)]) {
        mkdirSync(dirname(join(folder, path)), { recursive: true });
        writeFileSync(join(folder, path), content);
    }
    return folder;
}
