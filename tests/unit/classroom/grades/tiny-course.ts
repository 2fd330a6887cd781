/** A course with one small challenge, and hand-ins for it. */
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { encodeText, type Bytes } from "../../../../src/shared/bytes/bytes";
import { writeHandIn, type HandedLesson, type HandIn } from "../../../../src/classroom/hand-in/hand-in";
import type { RecordedEvent } from "../../../../src/classroom/hand-in/recording";
import { chooseVariables } from "../../../../src/course/format/variables";
import type { StoredProgress } from "../../../../src/shared/storage/stores";

export const LESSON = "@tiny/desk/challenge";
export const FOLDER = "01-desk/01-challenge";

const HINTS = "hints: [one, two, three]";

export const tinyCourse: Record<string, string> = {
    "course.yaml": "id: tiny\ntitle: Tiny\nsummary: One challenge.\nscoring: { hint: 10 }\n",
    "01-desk/part.yaml": "id: desk\ntitle: Desk\nsummary: One challenge.\n",
    [`${FOLDER}/lesson.md`]: `---
id: desk/challenge
title: The desk
summary: Two goals.
version: 1
difficulty: beginner
minutes: 5
challenge: true
objectives: [greet]
vars:
  desk: { range: [1000, 9999] }
prepare:
  run: [docker network create --internal stale]
---
Two goals.

## Tidy up {#tidy}
Remove the network \`stale\`, and write {{desk}} into \`desk.txt\`.

## Greet {#greet}
Write \`greet.sh\`, which greets its argument.
`,
    [`${FOLDER}/checks.yaml`]: `tidy:
  goal: the desk is tidy
  points: 2
  expect:
    - script: { name: a tidy desk, run: "grep -qx {{desk}} desk.txt && ! docker network inspect stale >/dev/null" }
  ${HINTS}
greet:
  goal: greet.sh greets
  points: 3
  expect:
    - script: { name: a greeting, run: 'test "$(sh greet.sh Ada)" = "Hello Ada"' }
  ${HINTS}
`,
    [`${FOLDER}/hidden.yaml`]: `greet:
  expect:
    - script: { name: a greeting for anyone, run: 'test "$(sh greet.sh {{desk}})" = "Hello {{desk}}"' }
  wrong:
    - name: a fixed greeting
      run: ["echo 'echo Hello Ada' > greet.sh"]
      code: script.failed
`,
    [`${FOLDER}/solve.sh`]: `## step: tidy
docker network rm stale; echo {{desk}} > desk.txt

## step: greet
echo 'echo Hello $1' > greet.sh
`,
};

export const deskOf = (seed: string): string => chooseVariables({ desk: { range: [1000, 9999] } }, seed).get("desk")!;

export const seedOf = (number: number): string => number.toString(16).padStart(16, "0");

/** A new temporary folder with these files. */
export function folderWith(files: Record<string, string | Uint8Array>): string {
    const folder = mkdtempSync(join(tmpdir(), "drydock-grades-"));
    for (const [path, content] of Object.entries(files)) {
        mkdirSync(dirname(join(folder, path)), { recursive: true });
        writeFileSync(join(folder, path), content);
    }
    return folder;
}

type Untimed<Event> = Event extends unknown ? Omit<Event, "at"> : never;
export type UntimedEvent = Untimed<RecordedEvent>;

export interface Work extends Partial<Pick<HandedLesson, "id" | "transcript">> {
    name: string;
    studentId?: string;
    seed: number;
    at?: number;
    /** The steps that it reports as passed. */
    passed?: string[];
    /** The seed of the browser in which they passed. */
    origin?: number;
    progress?: Partial<StoredProgress>;
    files?: Record<string, string>;
    /** A tenth of a second apart. */
    events?: UntimedEvent[];
}

export function handInOf({ name, studentId = "", id = LESSON, at = 1, passed = ["tidy"], ...work }: Work): HandIn {
    const seed = seedOf(work.seed);
    const origin = work.origin ?? work.seed;
    const progress: StoredProgress = {
        lesson: id,
        version: 1,
        passed: Object.fromEntries(passed.map(step => [step, { at: origin, attempts: 1, origin: seedOf(origin) }])),
        hintsShown: {},
        solutionShown: {},
        answers: {},
        ...work.progress,
    };
    const events = work.events?.map((event, index): RecordedEvent => ({ ...event, at: 100 * index }));
    const files = new Map(Object.entries(work.files ?? {}).map(([path, text]) => [path, encodeText(text)]));
    const recordings = events ? [{ seed, version: 1, events }] : [];
    const lesson = { id, progress, transcript: work.transcript ?? [], files, recordings };
    return { student: { name, id: studentId }, seed, at, lessons: [lesson] };
}

export const fileOf = (work: Work): Promise<Bytes> => writeHandIn(handInOf(work));

export const ran = (text: string, code = 0, terminal = 1): UntimedEvent[] => [
    { kind: "command", terminal, text },
    { kind: "exit", terminal, code },
];

export const checked = (step: string): UntimedEvent[] => [
    { kind: "check", step },
    { kind: "passed", step },
];
