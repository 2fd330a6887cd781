/**
 * What a class finds hard. Only a student's first attempt at each question and drill counts: later ones would give an
 * eager student more weight, and the review asks again for exactly what was missed.
 */
import { setImmediate as nextTurn } from "node:timers/promises";
import { isExamLesson } from "../../../course/format/lesson-address";
import { cardKey, type Outcome } from "../../../course/practice/history";
import { FEWEST_PRACTISING, type PracticeStatistics } from "../../api/practice";
import type { Catalog } from "../catalog";
import type { Classroom } from "../classroom";
import type { ClassDatabase } from "../data/database";
import type { Student } from "../data/students";
import { loadHistory } from "./histories";

type Item = Pick<PracticeStatistics["items"][number], "kind" | "title" | "lessons">;
type Difficulty = Pick<PracticeStatistics["items"][number], "missed" | "students">;

/** By student. */
type Outcomes = Map<number, Outcome>;

/** By `cardKey`: the drills and the questions. All text comes from the course, none from students. */
async function itemsOf(catalog: Catalog): Promise<Map<string, Item>> {
    const items = new Map<string, Item>();
    for (const { id: lesson, title, practises } of catalog.drills)
        items.set(cardKey({ kind: "drill", lesson, item: "" }), { kind: "drill", title, lessons: practises });
    for (const { id: lesson } of catalog.currentLessons) {
        // assistants must not read an exam's questions before it begins
        if (isExamLesson(lesson)) continue;
        const steps = (await catalog.example(lesson))?.steps ?? [];
        for (const { id, ask, review } of steps.flatMap(({ questions }) => questions))
            items.set(cardKey({ kind: "question", lesson, item: id }), {
                kind: "question",
                title: (typeof review === "object" && review.ask) || ask,
                lessons: [lesson],
            });
        await nextTurn();
    }
    return items;
}

const countOf = (outcomes: readonly Outcome[], outcome: Outcome): number =>
    outcomes.filter(one => one === outcome).length;

/** The mean of each student's own share, so that it does not matter how many of the items they have tried. */
function difficultyOf(items: readonly Outcomes[]): Difficulty {
    const byStudent = new Map<number, Outcome[]>();
    for (const outcomes of items)
        for (const [student, outcome] of outcomes) byStudent.set(student, [...(byStudent.get(student) ?? []), outcome]);
    const total = [...byStudent.values()].reduce((sum, own) => sum + countOf(own, "failed") / own.length, 0);
    return { missed: total / byStudent.size, students: byStudent.size };
}

const hardestFirst = (one: Difficulty, other: Difficulty): number =>
    Number(other.students >= FEWEST_PRACTISING) - Number(one.students >= FEWEST_PRACTISING) ||
    other.missed - one.missed ||
    other.students - one.students;

/** By `cardKey`. Only of `cards`: a history can name any card, and invented ones would add up in memory. */
export async function firstOutcomes(
    db: ClassDatabase,
    students: readonly Pick<Student, "id">[],
    cards: Pick<ReadonlySet<string>, "has">,
): Promise<Map<string, Outcomes>> {
    const firsts = new Map<string, Outcomes>();
    for (const { id: student } of students) {
        for (const entry of loadHistory(db, student)) {
            const key = cardKey(entry);
            if (!cards.has(key)) continue;
            const outcomes = firsts.get(key) ?? new Map<number, Outcome>();
            firsts.set(key, outcomes);
            if (!outcomes.has(student)) outcomes.set(student, entry.outcome);
        }
        await nextTurn(); // live terminals pass through this process
    }
    return firsts;
}

export async function practiceStatistics(
    { db, catalog }: Classroom,
    students: readonly Student[],
): Promise<PracticeStatistics> {
    const known = await itemsOf(catalog);
    const firsts = await firstOutcomes(db, students, known);
    const tried = [...known].flatMap(([key, item]) => {
        const outcomes = firsts.get(key);
        return outcomes ? { item, outcomes } : [];
    });
    const lessons = catalog.currentLessons.flatMap(({ id, title }) => {
        const own = tried.filter(({ item }) => item.lessons.includes(id)).map(({ outcomes }) => outcomes);
        return own.length > 0 ? { id, title, ...difficultyOf(own) } : [];
    });
    const items = tried.map(({ item, outcomes }) => ({
        ...item,
        ...difficultyOf([outcomes]),
        helped: countOf([...outcomes.values()], "helped"),
    }));
    return {
        students: students.length,
        practised: new Set(tried.flatMap(({ outcomes }) => [...outcomes.keys()])).size,
        lessons: lessons.sort(hardestFirst),
        items: items.sort(hardestFirst),
    };
}
