/** The total wait over the solutions of four lessons. For each lesson the contestants follow each other, so they meet the same computer. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { BuiltImage } from "../../../src/image/store/current-image";
import { bar, type Bar } from "../bars";
import { succeed } from "../measure";
import { startQemu } from "../qemu";
import { table } from "../report";
import { agentRunner, type Runner } from "../runner";
import { readSolutions, waitsOf, type Solution, type Wait } from "./solutions";
import { visitLesson, type LessonVisit } from "./visit";

export interface LessonOptions {
    ids: readonly string[];
    /** Addresses of this version, and of another to compare it with. */
    url: string;
    against: string | undefined;
    /** undefined: without QEMU. */
    qemu: BuiltImage | undefined;
    returns: boolean;
    /** Seconds before a lesson's first step. */
    reading: number;
    say(line: string): void;
}

/** By contestant, then by lesson. */
export type LessonResults = Record<string, Record<string, Pick<LessonVisit, "waits"> & Partial<LessonVisit>>>;

const sum = (waits: readonly Wait[]): number => waits.reduce((total, { seconds }) => total + seconds, 0);

export async function measureLessons({ ids, url, against, qemu, returns, reading, say }: LessonOptions) {
    const results: LessonResults = {};
    for (const solution of await readSolutions(ids)) {
        const keep = (name: string, result: LessonResults[string][string]): void => {
            (results[name] ??= {})[solution.id] = result;
            const { waits, ...rest } = result;
            const figures = Object.entries(rest).map(([key, value]) => `, ${key} ${value.toFixed(1)}`);
            const each = waits.map(({ seconds }) => seconds.toFixed(1)).join(" ");
            say(`${solution.id}, ${name}: ${sum(waits).toFixed(1)} s (${each})${figures.join("")}`);
        };
        const sites = Object.entries(against === undefined ? { this: url } : { other: against, this: url });
        const profiles = sites.map(() => mkdtempSync(join(tmpdir(), "drydock-bench-")));
        try {
            for (const visit of returns ? ["first", "return"] : ["first"])
                for (const [at, [name, address]] of sites.entries())
                    keep(`${name} ${visit}`, await visitLesson(address, solution, profiles[at]!, reading));
        } finally {
            for (const profile of profiles) rmSync(profile, { recursive: true, force: true });
        }
        if (qemu) keep("qemu", { waits: await underQemu(qemu, solution) });
    }
    return results;
}

async function underQemu({ folder, manifest }: BuiltImage, solution: Solution): Promise<Wait[]> {
    const qemu = await startQemu(folder, manifest);
    try {
        const agent = agentRunner("qemu", qemu.agent);
        const runner: Runner = { name: agent.name, run: command => agent.run(`cd /workspace && ${command}`) };
        for (const command of [...solution.setup, solution.ready]) await succeed(runner, command);
        return await waitsOf(solution, runner, async () => undefined);
    } finally {
        qemu.stop();
    }
}

const totalOf = (lessons: LessonResults[string]): number => sum(Object.values(lessons).flatMap(({ waits }) => waits));

/** Seconds: a row for each contestant. */
export function lessonTable(results: LessonResults, ids: readonly string[]): string {
    const rows = Object.entries(results).map(([name, lessons]) => [
        name,
        ...[...ids.map(id => sum(lessons[id]!.waits)), totalOf(lessons)].map(seconds => seconds.toFixed(1)),
    ]);
    return table([["seconds of waiting", ...ids, "total"], ...rows]);
}

/** What is compared with QEMU: the lesson, and which of its waits count. */
const AGAINST_QEMU = [
    ["buildToQemu", "images/flask", [0]],
    ["answerToQemu", "images/flask", [1, 2]],
    ["runToQemu", "containers/lifecycle", [0]],
] as const;

export function lessonBars(results: LessonResults): Bar[] {
    const { qemu } = results;
    return ["first", "return"].flatMap(visit => {
        const [ours, other] = [results[`this ${visit}`], results[`other ${visit}`]];
        if (!ours) return [];
        const ratios = AGAINST_QEMU.flatMap(([key, id, places]) => {
            if (!qemu?.[id]) return [];
            const [here, there] = [ours, qemu].map(lessons => sum(places.map(at => lessons[id]!.waits[at]!)));
            return bar(key, here! / there!);
        });
        const memory = bar("tabMemory", Math.max(...Object.values(ours).map(lesson => lesson.memory!)));
        const total = other ? [bar("totalWait", totalOf(ours) / totalOf(other))] : [];
        return [...total, ...ratios, memory].map(one => ({ ...one, name: `${one.name}, ${visit} visit` }));
    });
}
