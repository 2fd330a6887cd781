/** What is due, kept up to date with the student's progress and practice history. */
import { t, translate } from "../../../shared/i18n/translate";
import { type Translatable } from "../../../shared/i18n/message";
import { mergeHistory, newEntry, type Outcome, type PracticeEntry } from "../../../course/practice/history";
import type { ReviewQuestion } from "../../../course/practice/questions";
import { planReview, type ReviewPlan } from "../../../course/practice/review-plan";
import type { HistoryStore } from "../../../course/practice/saved-history";
import type { Due } from "../../../course/practice/schedule";
import { textWithAdviceOf } from "../../../shared/errors";
import type { CourseList, CourseOnShow } from "../course-pages/course-list";
import { drillsOf, lessonsToReview, loadQuestions, type LoadedQuestions, type ReviewDrill } from "./material";

export class Review {
    #courses = $state.raw<readonly CourseOnShow[]>([]);
    #loaded = $state.raw<LoadedQuestions>();
    #entries = $state.raw<PracticeEntry[]>();
    #storageProblem = $state.raw<Translatable>();
    #now = $state(Date.now());
    /** The finished lessons that `#loaded` is for, or will be. */
    #wanted: string | undefined;

    /** undefined while it loads. */
    readonly plan: ReviewPlan<ReviewDrill> | undefined = $derived(
        this.#loaded &&
            this.#entries &&
            planReview(this.#loaded.lessons, drillsOf(this.#courses), this.#entries, this.#now),
    );

    /** Those of the plan, which need not wait for the lessons' files. */
    readonly drills: Due<ReviewDrill>[] = $derived(
        this.#entries ? planReview([], drillsOf(this.#courses), this.#entries, this.#now).drills : [],
    );

    constructor(
        private readonly list: CourseList,
        private readonly history: HistoryStore,
    ) {}

    get courses(): readonly CourseOnShow[] {
        return this.#courses;
    }

    /** Why questions are missing, or answers are not saved. */
    get problems(): string[] {
        const unreachable = this.#loaded?.unreachable ?? 0;
        const missing = t(
            "The review leaves out {count, plural, one {# finished lesson} other {# finished lessons}} that could not be loaded. Without a network, it has only downloaded lessons.",
            { count: unreachable },
        );
        return [
            ...(unreachable > 0 ? [missing] : []),
            ...(this.#storageProblem ? [translate(this.#storageProblem)] : []),
        ];
    }

    /** Returns its stop. */
    start(): () => void {
        const read = (): void => void this.#readHistory();
        const follow = (): void => void this.#followCourses();
        const stops = [this.list.subscribe(follow), this.history.listen(read)];
        // a phone shows the same tab again the next day
        document.addEventListener("visibilitychange", read);
        read();
        follow();
        return () => {
            for (const stop of stops) stop();
            document.removeEventListener("visibilitychange", read);
        };
    }

    /** Never rejects. An answer that cannot be saved still counts until the student leaves the page. */
    async record({ lesson, question }: ReviewQuestion, outcome: Outcome): Promise<void> {
        const entry = newEntry({ kind: "question", lesson: lesson.id, item: question.id, outcome });
        this.#add([entry]);
        await this.history.merge([entry]).catch((thrown: unknown) => this.#report(thrown));
    }

    async #readHistory(): Promise<void> {
        this.#add((await this.history.all().catch((thrown: unknown) => this.#report(thrown))) ?? []);
    }

    #add(entries: readonly PracticeEntry[]): void {
        this.#entries = mergeHistory(this.#entries ?? [], entries);
        this.#now = Date.now();
    }

    #report(thrown: unknown): undefined {
        this.#storageProblem = textWithAdviceOf(thrown);
    }

    async #followCourses(): Promise<void> {
        const { loading, courses } = this.list.state;
        if (loading || !this.list.content) return;
        this.#courses = courses;
        const finished = lessonsToReview(courses);
        const wanted = finished.map(({ id }) => id).join();
        if (wanted === this.#wanted) return;
        this.#wanted = wanted;
        this.#loaded = undefined;
        const loaded = await loadQuestions(finished, this.list.content);
        if (wanted === this.#wanted) this.#loaded = loaded;
    }
}
