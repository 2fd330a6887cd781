/** A page shows either lessons, one after another, or one attempt at a drill. This is all that differs between the two. */
import type { Surroundings } from "../../../course/runner/step-checker";
import type { KeptPoint } from "../../../machine/checkpoints";
import type { Storage } from "../../../shared/storage/memory";
import type { LoadedLesson } from "../courses/lessons";
import { openLesson, type LessonInHand } from "../lesson/open-lesson";
import { warnAboutStorage } from "../offline/persistence";
import type { PageDrill } from "../practice/page-drill";
import { noteLastLesson } from "../startup/last-lesson";
import type { Page, Site } from "./page";

export interface Visit {
    /** undefined: the page shows lessons. */
    drill: PageDrill | undefined;
    /** What the page opens with. */
    first: LoadedLesson;
    storage: Storage;
    /** Whether a guest on the server may be one that an earlier page left for it. */
    continues: boolean;
    resumes(point: KeptPoint): boolean;
    load: (id: string) => Promise<LoadedLesson>;
    open(loaded: LoadedLesson, surroundings: Surroundings): Promise<LessonInHand>;
    /** Call it with each lesson that the page shows. */
    onShown(id: string): void;
}

/** This tab must hold the lesson. */
export const beginVisit = async (page: Page, site: Site, asked: LoadedLesson): Promise<Visit> =>
    asked.lesson.drill ? drillVisit(page, site, asked) : lessonVisit(page, site, asked);

function lessonVisit({ kept, notices, tell }: Page, site: Site, first: LoadedLesson): Visit {
    const { lessons, storage, handIns, inClass, offline } = site;
    return {
        drill: undefined,
        first,
        storage,
        continues: true,
        resumes: () => true,
        load: id => lessons.load(id),
        async open(loaded, surroundings) {
            await inClass?.classroom.beforeOpen(loaded.lesson);
            const opened = await openLesson(loaded, handIns.stores, surroundings, tell);
            warnAboutStorage(opened.engine, { kept, notices, backUp: offline.show });
            return opened;
        },
        onShown: noteLastLesson,
    };
}

async function drillVisit({ opening, tell }: Page, { lessons, storage }: Site, asked: LoadedLesson): Promise<Visit> {
    const { PageDrill } = await import("../practice/page-drill");
    const drill = await PageDrill.open(asked.lesson, { storage, openPoints: opening.openPoints, tell });
    const load = (id: string): Promise<LoadedLesson> => lessons.load(id, undefined, drill.seed);
    return {
        drill,
        first: await load(asked.lesson.id),
        storage: drill.storage,
        continues: !drill.isNew,
        resumes: point => drill.resumes(point),
        load,
        open: (loaded, surroundings) => openLesson(loaded, drill.storage, surroundings, tell, drill.transcripts),
        onShown: () => undefined, // the start page leads back to the last lesson
    };
}
