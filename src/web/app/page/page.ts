/** What the page has from its first moment, whatever it goes on to show. */
import { profileStorage } from "../../../shared/browser/profile";
import { siteStorage } from "../../../shared/browser/site";
import { translateError, type DrydockError } from "../../../shared/errors";
import { KeptValues } from "../../../shared/storage/saved-values";
import { Notices } from "../../ui/common/notices.svelte";
import { Settings } from "../../ui/common/settings.svelte";
import type { Workbench } from "../../ui/workbench.svelte";
import type { MachineKeeper } from "../checkpoints/checkpoint-saver";
import type { LessonChanges } from "../lesson/lesson-changes";
import type { openSite } from "../startup/open-site";
import type { Opening } from "../startup/opening";

export type Site = NonNullable<Awaited<ReturnType<typeof openSite>>>;

/** The parts that exist once a lesson is shown. */
export interface ShownLesson {
    changes: LessonChanges;
    workbench: Workbench;
    keeper: MachineKeeper | undefined;
}

export class Page {
    // first of all: anything created below may report a problem at once
    readonly notices = new Notices();
    readonly tell = (error: DrydockError): void => {
        const { message, advice } = translateError(error);
        this.notices.problem(message, advice);
    };
    readonly kept = new KeptValues(() => profileStorage(), this.tell);
    readonly settings = new Settings(new KeptValues(() => siteStorage(), this.tell));
    /** For the parts that are created earlier and called later. */
    shown: ShownLesson | undefined;
    /** Stores the files and progress of the lessons that are open by then. Rejects if some would be lost. */
    readonly save = async (): Promise<void> => this.shown?.changes.saveFiles();

    constructor(
        readonly opening: Opening,
        readonly target: HTMLElement,
    ) {}
}
