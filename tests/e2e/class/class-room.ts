/** A class server with a tiny course and the real page, which a test can stop and start at one address. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { checkKinds } from "../../../src/course/checks/registry";
import { startClass, type ClassOptions, type RunningClass } from "../../../src/classroom/server/start";
import { packCourse } from "../../../src/course/format/packaging/pack-course";
import { ensurePage } from "../../../src/hosting/server/page";
import { CLASSROOM } from "../../browser/chromium";

export const LESSON = "@tiny/basics/notes";

export const sources = {
    "course.yaml": "id: tiny\ntitle: Tiny\nsummary: One lesson.\nscoring: { hint: 10 }\n",
    "01-basics/part.yaml": "id: basics\ntitle: Basics\nsummary: Files.\n",
    "01-basics/01-notes/lesson.md": `---
id: basics/notes
title: Taking notes
summary: Files in the workspace.
version: 1
difficulty: beginner
minutes: 5
objectives: [write a file]
vars: { desk: { range: [1, 1000000] } }
open: { panes: [editor, terminal] }
---
Your desk is number {{desk}}.

## Write a note {#write}
Put a word into \`note.txt\`.

## Predict {#predict}
{question: listed}

\`\`\`bash run
ls
\`\`\`

## Copy the note {#copy}
Copy it to \`copy.txt\`.
`,
    "01-basics/01-notes/checks.yaml": `write:
  goal: note.txt says hello
  points: 2
  expect: [file: { path: note.txt, contains: [hello] }]
  hints: [Use echo., Redirect it., Write hello.]
predict:
  goal: you know what ls lists
  questions:
    listed: { ask: Will ls list the note?, choices: ["Yes", "No"] }
  expect: [answer: { question: listed, accept: "Yes", explain: It is in this folder. }]
  hints: [Run it., Read the list., It is there.]
copy:
  goal: copy.txt says hello
  expect: [file: { path: copy.txt, contains: [hello] }]
  hints: [Use cp., Name both files., Copy note.txt.]
`,
    "01-basics/01-notes/solve.sh":
        "## step: write\necho hello > note.txt\n## step: predict\n#: answer listed = Yes\n## step: copy\ncp note.txt copy.txt\n",
};

export const course = packCourse(
    new Map(Object.entries(sources).map(([path, text]) => [`lessons/${path}`, text])),
    checkKinds,
);

export class ClassRoom {
    readonly #folder = mkdtempSync(join(tmpdir(), "drydock-class-"));
    #running: RunningClass | undefined;
    #isUp = false;

    /** Without `image` there is no VM. `files`: another edition of the course, packed. */
    constructor(
        private readonly options: Pick<ClassOptions, "roster"> & { image?: string; files?: typeof course.files } = {},
    ) {}

    /** As it was last started. */
    get server(): RunningClass {
        return this.#running!;
    }

    /** The students' address under a name that is not a secure context. */
    address(host: string = CLASSROOM): string {
        return `http://${host}:${new URL(this.server.url).port}/`;
    }

    async start(): Promise<void> {
        const { roster, files = course.files, image = join(this.#folder, "no-image") } = this.options;
        this.#running = await startClass({
            data: join(this.#folder, "data"),
            title: "Docker 101",
            roster,
            countsUnverified: true,
            tell: () => undefined,
            server: {
                host: "127.0.0.1",
                port: this.#running ? Number(new URL(this.#running.url).port) : 0,
                previewPort: 0,
                dist: await ensurePage(),
                image,
                courses: { ids: ["tiny"], file: async (_id, path) => files.get(`lessons/${path}`) },
            },
        });
        this.#isUp = true;
    }

    async stop(): Promise<void> {
        if (this.#isUp) await this.server.close();
        this.#isUp = false;
    }

    async remove(): Promise<void> {
        await this.stop();
        rmSync(this.#folder, { recursive: true, force: true });
    }
}

export const press = (within: Pick<Page, "getByRole">, name: string | RegExp): Promise<void> =>
    within.getByRole("button", { name, exact: true }).click();

export const shows = (within: Pick<Page, "getByText">, text: string | RegExp): Promise<void> =>
    within.getByText(text).first().waitFor();

/** Presses a button, and resolves to the file that the browser then downloads. */
export async function download(page: Page, button: string): Promise<Buffer> {
    const [file] = await Promise.all([page.waitForEvent("download"), press(page, button)]);
    return readFileSync(await file.path());
}
