import { expect, test } from "vitest";
import { ATTEMPTS_PER_CARD, mergeHistory, newEntry, type Outcome } from "../../../../src/course/practice/history";
import type { ReviewQuestion } from "../../../../src/course/practice/questions";
import { planReview, QUESTIONS_PER_REVIEW } from "../../../../src/course/practice/review-plan";
import { replay } from "../../../../src/course/practice/schedule";

/** In local time, as the schedule is. */
const day = (date: number, hour = 12): number => new Date(2026, 0, date, hour).getTime();
const question = (id: string, missedInLesson = false) =>
    ({ lesson: { id: "net/ports" }, question: { id }, missedInLesson }) as ReviewQuestion;
const answered = (item: string, outcome: Outcome, at: number) =>
    newEntry({ kind: "question", lesson: "net/ports", item, outcome }, at);
const asked = (...given: Parameters<typeof planReview>): string[] =>
    planReview(...given).questions.map(({ item }) => item.question.id);

test("mistakes come first, then what is most likely forgotten, then new questions", () => {
    const lesson = ["new", "recent", "old", "fresh", "failed"].map(id => question(id));
    const history = [
        answered("old", "passed", day(1)),
        answered("recent", "passed", day(10)),
        answered("fresh", "passed", day(20, 8)),
        answered("failed", "failed", day(19)),
    ];
    const order = asked([[...lesson, question("guessed", true)]], [], history, day(20));
    expect(order).toEqual(["failed", "guessed", "old", "recent", "new"]);
});

test("a mistake in the lesson no longer counts after a right answer", () => {
    const plan = planReview([[question("a", true)]], [], [answered("a", "passed", day(1))], day(20));
    expect(plan.questions).toMatchObject([{ missed: false }]);
});

test("an evening's mistake is due the next morning", () => {
    const history = [answered("a", "failed", day(1, 21))];
    expect(planReview([[question("a")]], [], history, day(1, 23))).toMatchObject({ questions: [], next: day(2, 0) });
    expect(asked([[question("a")]], [], history, day(2, 7))).toEqual(["a"]);
});

test("intervals grow with each right answer, and shrink after a wrong one", () => {
    const history: ReturnType<typeof answered>[] = [];
    let now = day(1, 0);
    const [first, second, third, afterMistake] = (["passed", "passed", "passed", "failed"] as const).map(outcome => {
        history.push(answered("a", outcome, now));
        const before = now;
        now = planReview([[question("a")]], [], history, now).next!;
        return now - before;
    });
    expect(second).toBeGreaterThan(first!);
    expect(third).toBeGreaterThan(second!);
    expect(afterMistake).toBeLessThan(second!);
});

test("a review is short, and takes turns between lessons", () => {
    const lessons = ["a", "b"].map(name => Array.from({ length: 9 }, (_, index) => question(name + index)));
    const order = asked(lessons, [], [], day(1));
    expect(order).toHaveLength(QUESTIONS_PER_REVIEW);
    expect(order.slice(0, 4)).toEqual(["a0", "b0", "a1", "b1"]);
});

test("a drill is offered once its lessons are finished or it was tried, and rests after a repair", () => {
    const drills = ["ready", "early", "tried", "solved"].map(name => ({
        id: `net/${name}`,
        ready: ["ready", "solved"].includes(name),
    }));
    const history = [
        newEntry({ kind: "drill", lesson: "net/tried", item: "0", outcome: "failed" }, day(1)),
        newEntry({ kind: "drill", lesson: "net/solved", item: "2", outcome: "passed" }, day(2)),
    ];
    const offered = (some: typeof drills) => planReview([], some, history, day(2)).drills.map(({ item }) => item.id);
    expect(offered(drills)).toEqual(["net/tried", "net/ready"]);
    expect(offered(drills.slice(1))).toEqual(["net/tried"]);
});

test("dropping a card's oldest attempts does not change its schedule", () => {
    const history = Array.from({ length: 3 * ATTEMPTS_PER_CARD }, (_, index) =>
        answered("a", index % 4 === 0 ? "failed" : "passed", day(index + 1)),
    );
    expect(replay(mergeHistory(history), day(90))).toEqual(replay(history, day(90)));
});

test("an attempt from a wrong clock neither hides its question nor stops the review", () => {
    const history = [answered("a", "passed", 8.64e15), answered("b", "passed", day(1, 13)), answered("c", "passed", 0)];
    expect(asked([["a", "b", "c"].map(id => question(id))], [], history, day(1))).toEqual(["c", "a"]);
});

test.each([1, 2, 3, 5])("a mistake after %i right answers is due the next morning too", known => {
    const history: ReturnType<typeof answered>[] = [];
    let now = day(1, 0);
    for (let count = 0; count < known; count++) {
        history.push(answered("a", "passed", now));
        now = planReview([[question("a")]], [], history, now).next!;
    }
    const evening = new Date(now);
    evening.setHours(21);
    history.push(answered("a", "failed", evening.getTime()));
    const midnight = new Date(evening.getFullYear(), evening.getMonth(), evening.getDate() + 1).getTime();
    expect(planReview([[question("a")]], [], history, evening.getTime()).next).toBe(midnight);
});
