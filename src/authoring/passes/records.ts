/** The recorded passes of the lessons that are to be solved: which of them are due, and what their runs proved. */
import type { ChosenLesson } from "../solve-choice";
import type { SolvedLesson } from "../solve-lesson";
import { dueOf, dueTable, type Due } from "./due";
import { currentPass, type Proof } from "./pass";
import { passFile, readPasses, recordPass } from "./pass-file";

export const proofOf = ({ ranIn, prose = [] }: Pick<SolvedLesson, "ranIn" | "prose">): Proof => ({
    ranIn,
    ownWork: prose.flatMap(({ step, ownWork }) => (ownWork ? [step] : [])),
});

export class PassRecords {
    private constructor(private readonly current: Awaited<ReturnType<typeof currentPass>>) {}

    static async open(): Promise<PassRecords> {
        return new PassRecords(await currentPass());
    }

    dueOf({ lesson, variants, course }: ChosenLesson): Due {
        return dueOf(lesson.id, readPasses(passFile(course))[lesson.id], this.current(lesson, variants));
    }

    /** The lessons that are due; `say` gets the list for people. */
    due(lessons: readonly ChosenLesson[], say: (text: string) => void): ChosenLesson[] {
        const all = lessons.map(chosen => this.dueOf(chosen));
        say(dueTable(all));
        return lessons.filter((_chosen, index) => all[index]!.due);
    }

    /**
     * Call it before the lesson is solved: it returns what records the result, of the lesson as it was then. That takes
     * undefined if the lesson failed.
     */
    recorder({ lesson, variants, course }: ChosenLesson): (proof: Proof | undefined) => void {
        const pass = this.current(lesson, variants);
        return proof => recordPass(passFile(course), lesson.id, proof && { ...proof, ...pass });
    }
}
