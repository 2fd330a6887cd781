/** Stands in for the machine that tests a submission to the skeleton of `new project`. */
import type { Lesson } from "../../../src/course/format/lesson";
import type { RubricRun } from "../../../src/course/project/results";

export function fakeRun({ steps }: Lesson, files: ReadonlyMap<string, Uint8Array>): RubricRun {
    const dockerfile = new TextDecoder().decode(files.get("Dockerfile"));
    const hidden = steps.find(({ hiddenItem }) => hiddenItem)!.id;
    const passed = { status: "passed" } as const;
    const title = "It does not run as root";
    if (dockerfile.includes("USER"))
        return { items: { build: passed, serve: passed, [hidden]: { ...passed, title } }, notes: [] };
    if (dockerfile.includes("CMD")) {
        const failed = { status: "failed", title, why: "The server runs as root.", log: "uid=0(root)\n" } as const;
        return { items: { build: passed, serve: passed, [hidden]: failed }, notes: [] };
    }
    return {
        items: {
            build: { status: "review", why: "The machine was still busy, so it may have been too slow." },
            serve: { status: "failed", why: "Nothing listens on port 8000." },
            [hidden]: { status: "not-run", title, why: 'It needs "It serves the site", which did not pass.' },
        },
        notes: [],
    };
}
