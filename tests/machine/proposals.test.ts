// @module-tag slow
// @packs redis
/** Records the solutions of 20 steps, takes the ticked proposals unchanged, and tries them in fresh guests. Prints the figures. */
import * as v from "valibot";
import { expect, test } from "vitest";
import { chooseLessons } from "../../src/authoring/solve/solve-choice";
import { runSolution } from "../../src/authoring/solver/solve-run";
import { openTarget } from "../../src/authoring/solve/solve-target";
import { checkKinds } from "../../src/course/checks/registry";
import { runChecks, type CheckSources } from "../../src/course/checks/runner/run";
import type { Expectation, Lesson, Step } from "../../src/course/format/lesson";
import type { GuestState } from "../../src/course/proposals/guest-state";
import { observe, propose } from "../../src/course/proposals/propose";
import { createStepChecker } from "../../src/course/runner/step-checker";
import { createDocker } from "../../src/machine/docker/client";
import { followedEvents } from "../../src/machine/guest/guest";
import { Lifetime } from "../../src/shared/async/lifetime";
import { nativeIfPossible } from "./machine";

/** How many steps of each, from the first. */
const STEPS = {
    "lessons/01-containers/02-lifecycle": 7,
    "lessons/02-images/02-flask": 6,
    "lessons/03-compose/01-counter": 6,
    "lessons/01-containers/05-data": 1,
};

const { signal } = new AbortController();

/** Solves the lesson by its own checks. Before each of those, `look` gets its number in the step, from 0. */
async function solve(
    lesson: Lesson,
    otherWay: number,
    look: (step: Step, turn: number, sources: CheckSources) => Promise<void>,
) {
    const target = await openTarget(lesson, { native: nativeIfPossible });
    const lifetime = new Lifetime();
    try {
        const [checker, docker] = [createStepChecker(), createDocker(target.agent())];
        lifetime.add(checker.attach({ agent: target.agent(), docker, events: followedEvents(docker, lifetime) }));
        let [turn, began] = [0, 0];
        const check: typeof target.check = async (step, observed, isFirst) => {
            turn = isFirst ? 0 : turn + 1;
            // without checks, both checkers only wait for the last command's events
            await Promise.all([checker.tryOut([], observed, signal), target.check({ ...step, expect: [] }, observed)]);
            await look(step, turn, checker.sources(isFirst ? observed : { ...observed, began }));
            const results = await target.check(step, observed, isFirst);
            if (isFirst) began = Date.now();
            return results;
        };
        const reports = await runSolution(lesson, { ...target, check }, { otherWay });
        expect(reports.flatMap(({ problem }) => problem ?? [])).toEqual([]);
    } finally {
        lifetime.end();
        await target.close();
    }
}

const withoutWrong = (lesson: Lesson, count = Infinity) => ({
    ...lesson,
    steps: lesson.steps.slice(0, count).map(step => ({ ...step, wrong: [] })),
});

async function record(lesson: Lesson) {
    const proposed = new Map<string, Expectation[]>();
    let before: GuestState;
    await solve(withoutWrong(lesson), -1, async ({ id }, turn, sources) => {
        if (turn === 0) return void (before = await observe(sources, false, signal));
        const ticked = (await propose(before, sources, signal)).filter(({ isTicked }) => isTicked);
        console.log(`${lesson.id}#${id}: ${ticked.map(({ sentence }) => sentence).join(" ")}`);
        const checks = ticked.flatMap(({ check }) => Object.entries(check));
        proposed.set(
            id,
            checks.map(([kind, fields]) => ({ kind, spec: v.parse(checkKinds.get(kind)!.schema, fields) })),
        );
    });
    return proposed;
}

test(
    "at least 17 of 20 steps fail before, pass after, and accept their alternatives",
    { timeout: 3_600_000 },
    async () => {
        const misgraded = new Set<string>();
        const wrong = { listed: 0, refused: 0 };
        for (const [folder, count] of Object.entries(STEPS)) {
            const whole = (await chooseLessons([], [folder])).lessons[0]!.lesson;
            const { id } = whole;
            const lesson = { ...whole, steps: whole.steps.slice(0, count) };
            expect(lesson.steps).toHaveLength(count);
            const proposed = await record(lesson);
            for (let otherWay = -1; ; otherWay++) {
                const needed = lesson.steps.findLastIndex(({ accepts }) => otherWay < 0 || accepts?.[otherWay]) + 1;
                if (needed === 0) break;
                await solve(
                    otherWay < 0 ? lesson : withoutWrong(lesson, needed),
                    otherWay,
                    async (step, turn, sources) => {
                        const results = await runChecks(proposed.get(step.id)!, sources);
                        const failure = results.find(({ result }) => result.status !== "pass")?.result.message;
                        const tried = step.wrong?.[turn - 1];
                        if (tried?.code.startsWith("answer.")) return; // of a question, which no proposal asks
                        if (tried) {
                            wrong.listed++;
                            if (failure) wrong.refused++;
                            else console.log(`${id}#${step.id} accepts "${tried.name}"`);
                        } else if ((failure === undefined) === (turn === 0)) {
                            misgraded.add(`${id}#${step.id}`);
                            console.log(
                                `${id}#${step.id}, ${step.accepts?.[otherWay]?.name ?? "the solution"}: ${failure ?? "passes before"}`,
                            );
                        }
                    },
                );
            }
        }
        console.log(`${20 - misgraded.size} of 20 steps; ${wrong.refused} of ${wrong.listed} wrong answers refused`);
        expect(misgraded.size).toBeLessThanOrEqual(3);
    },
);
