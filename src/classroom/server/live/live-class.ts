/** A class's open WebSockets: its students' pages, whoever watches one of them, and the terminals that are presented. */
import { fromStudentSchema, LIVE_LIMITS, type ToStudent } from "../../api/live/protocol";
import type { Peer } from "./peer";
import { Presentations } from "./presentations";
import { Watch, type WatchParts } from "./watch";

type Page = Peer<ToStudent>;

export class LiveClass {
    /** By student. */
    readonly #pages = new Map<number, Set<Page>>();
    readonly #watches = new Map<number, Watch>();
    readonly presentations = new Presentations(student => this.#pages.get(student) ?? []);

    /** Makes the student's pages ask for their view now, instead of with their next `presence`. */
    notify(student: number): void {
        this.#send(student, { kind: "changed" });
    }

    notifyAll(): void {
        for (const student of this.#pages.keys()) this.notify(student);
    }

    addPage(student: number, page: Page): void {
        const pages = this.#pages.get(student) ?? new Set();
        if (pages.size >= LIVE_LIMITS.pages) return page.end("Too many pages of this class are open.");
        this.#pages.set(student, pages.add(page));
        page.lifetime.add(() => {
            pages.delete(page);
            if (pages.size === 0) this.#pages.delete(student);
            this.#watches.get(student)?.pageClosed(page);
        });
        page.receive(fromStudentSchema, message => this.#watches.get(student)?.fromStudent(page, message));
        page.send({ kind: "watch", watch: this.#watches.get(student)?.state ?? null });
        this.#watches.get(student)?.pageOpened();
        this.presentations.updateViewers();
    }

    /** The request stands while the watcher stays connected, so it also reaches a page that is opened later. */
    addWatcher(student: number, parts: Omit<WatchParts, "onChange" | "hasPage">): void {
        const current = this.#watches.get(student);
        if (current && current.parts.staff !== parts.staff)
            return parts.watcher.end(`${current.parts.name} is already with this student.`);
        current?.end("This student was opened in another window.");
        const onChange = (): void =>
            this.#send(student, { kind: "watch", watch: this.#watches.get(student)?.state ?? null });
        this.#watches.set(student, new Watch({ ...parts, onChange, hasPage: () => this.#pages.has(student) }));
        parts.watcher.lifetime.add(() => {
            this.#watches.delete(student);
            onChange();
        });
        onChange();
    }

    /** Ends a colleague's watch, which would otherwise keep `staff` out for as long as that board stays open. */
    handOver(student: number, { staff, name }: Pick<WatchParts, "staff" | "name">): void {
        const current = this.#watches.get(student);
        if (current && current.parts.staff !== staff) current.end(`${name} has taken over.`);
    }

    #send(student: number, message: ToStudent): void {
        for (const page of this.#pages.get(student) ?? []) page.send(message);
    }
}
