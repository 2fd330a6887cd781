import { phaseOf, type StudentExam } from "../../../../classroom/api/exams/model";
import type { StudentView } from "../../../../classroom/api/model";
import type { Stop } from "../../../../shared/async/lifetime";
import type { Classroom } from "../classroom";

/** The student's exams, by the server's clock. Each response sets it again, so this computer's may be wrong. */
export class ExamClock {
    #view = $state.raw<StudentView>();
    #now = $state(0);
    #skew = 0;
    readonly all: StudentExam[] = $derived(this.#view?.exams ?? []);
    /** The one that ends first. */
    readonly running: StudentExam | undefined = $derived(
        this.all
            .filter(exam => phaseOf(exam, this.#now) === "running")
            .sort((one, other) => one.attempt!.deadline - other.attempt!.deadline)[0],
    );
    /** Milliseconds; Infinity if no exam is running. */
    readonly left: number = $derived((this.running?.attempt?.deadline ?? Infinity) - this.#now);

    get now(): number {
        return this.#now;
    }

    follow(classroom: Classroom): Stop {
        const update = (): void => {
            const view = classroom.state.member?.view;
            if (view && view !== this.#view) this.#skew = view.now - Date.now();
            this.#view = view;
            this.#now = Date.now() + this.#skew;
        };
        update();
        const unsubscribe = classroom.subscribe(update);
        const timer = setInterval(update, 500);
        return () => {
            unsubscribe();
            clearInterval(timer);
        };
    }
}
