/** The recorded passes of the lessons that are to be solved: which of them are due, and what their runs proved. */
import type { ChosenLesson } from "../solve-choice";
import { dueOf, dueTable, type Due } from "./due";
import { currentPass, type RanIn } from "./pass";
import { passFile, readPasses, recordPass } from "./pass-file";

export class PassRecords {
    private constructor(private readonly current: Awaited<ReturnType<typeof currentPass>>) {}

    static async open(): Promise<PassRecords> {
        return new PassRecords(await currentPass());
    }

    dueOf({ lesson, course }: ChosenLesson): Due {
        return dueOf(lesson.id, readPasses(passFile(course))[lesson.id], this.current(lesson));
    }

    /** The lessons that are due; `say` gets the list for people. */
    due(lessons: readonly ChosenLesson[], say: (text: string) => void): ChosenLesson[] {
        const all = lessons.map(chosen => this.dueOf(chosen));
        say(dueTable(all));
        return lessons.filter((_chosen, index) => all[index]!.due);
    }

    /**
     * Call it before the lesson is solved: it returns what records the result, of the lesson as it was then. That takes where
     * the lesson passed, or undefined if it failed.
     */
    recorder({ lesson, course }: ChosenLesson): (ranIn: RanIn | undefined) => void {
        const pass = this.current(lesson);
        return ranIn => recordPass(passFile(course), lesson.id, ranIn && { ranIn, ...pass });
    }
}
