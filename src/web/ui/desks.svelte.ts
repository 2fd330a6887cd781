/** The lessons of this visit, each with what the student has open in it. */
import { DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";
import { isOwnText } from "../../course/format/own-texts";
import type { SaveState } from "../../course/workspace/workspace";
import type { Notices } from "./common/notices.svelte";
import type { Question } from "./common/question.svelte";
import { Watched } from "./common/watched.svelte";
import { Editor } from "./editor/editor.svelte";
import { LessonView } from "./lesson/lesson-view.svelte";
import type { OpenLesson } from "./open-lesson";
import type { Sandbox } from "./sandbox";

/**
 * The parts of the interface that belong to one lesson. They remain when the student goes to another lesson, and keep
 * unsaved text.
 */
export interface Desk {
    opened: OpenLesson;
    lesson: LessonView;
    editor: Editor;
    saved: Watched<SaveState>;
    /** Whether it is following the workspace. */
    begun: boolean;
}

interface DesksParts {
    sandbox: Sandbox;
    notices: Notices;
    question: Question;
    /** A file is shown in an editor. */
    onShown(): void;
}

export class Desks {
    readonly #desks = new Map<OpenLesson, Desk>();
    #current = $state.raw<Desk>() as Desk; // the constructor sets it

    constructor(
        private readonly parts: DesksParts,
        first: OpenLesson,
    ) {
        this.go(first);
    }

    get current(): Desk {
        return this.#current;
    }

    go(opened: OpenLesson): void {
        this.#current = this.#desks.get(opened) ?? this.#make(opened);
    }

    /** Whether a lesson is finished; undefined if it has not been open. */
    isFinished(id: string): boolean | undefined {
        return [...this.#desks.values()].find(({ lesson }) => lesson.lesson.id === id)?.lesson.state.finished;
    }

    /** Saves what has been typed; a file whose text conflicts with another waits for the student. */
    saveAll(): Promise<unknown> {
        return Promise.all([...this.#desks.values()].map(({ editor }) => editor.saveAll()));
    }

    /** Before the page is loaded anew. Rejects with "editor.unsaved" if a text would be lost. */
    async saveOrStay(): Promise<void> {
        await this.saveAll();
        const unsaved = [...this.#desks.values()].flatMap(({ editor }) => editor.open).find(({ dirty }) => dirty);
        if (unsaved)
            throw new DrydockError(
                "editor.unsaved",
                msg("{path} is not saved, and its text would be lost.", { path: unsaved.path }),
                msg("Save it, or copy its text to another place, then try again."),
            );
    }

    #make(opened: OpenLesson): Desk {
        const { sandbox, notices, question, onShown } = this.parts;
        const isLessons = (text: string) => isOwnText(opened.engine.state.lesson, text);
        const editor = new Editor(opened.workspace, notices, isLessons, onShown, question);
        const lesson = new LessonView(opened.engine, opened.scenes, sandbox, notices, () => editor.saveAll());
        const desk = { opened, lesson, editor, saved: new Watched(opened.workspace.saved), begun: false };
        this.#desks.set(opened, desk);
        return desk;
    }
}
