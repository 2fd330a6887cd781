/** Makes this tab the one that holds the page's first lesson, and decides where its guest runs. */
import { t } from "../../../shared/i18n/translate";
import type { Lesson } from "../../../course/format/lesson";
import { memoryWarning } from "../../ui/course-pages/cluster-words";
import { repositoryOf } from "../class/repository-access";
import type { SandboxGuest } from "../server-guest/sandbox-guest";
import { StandInChoice } from "../session/stand-ins";
import { handOver, handOverVm } from "../tabs/hand-over";
import { LessonTabs, startAnew } from "../tabs/lesson-tabs";
import { FirstMachine } from "./first-machine";
import type { Page, Site } from "./page";

export interface Claim {
    /** undefined: the browser stores nothing, so nothing is shared with other tabs. */
    tabs: LessonTabs | undefined;
    first: FirstMachine;
    standIns: StandInChoice;
    /** undefined: the guest does not run in a sandbox on the server. */
    sandbox: SandboxGuest | undefined;
    /** Follows the student from lesson to lesson. */
    presentLesson: () => Lesson;
    /** The class's repository that the present lesson may reach. */
    repository: () => string | undefined;
}

/** While another tab holds the lesson, the page says so and waits. */
export async function claimLesson(page: Page, site: Site, lesson: Lesson): Promise<Claim> {
    const presentLesson = (): Lesson => page.shown?.changes.present.engine.state.lesson ?? lesson;
    const standIns = new StandInChoice(page.kept);
    const repository = (): string | undefined => repositoryOf(presentLesson(), site.opened);
    const sandbox = site.placement?.place(presentLesson, standIns, repository);
    const first = new FirstMachine(page.opening, lesson);
    if (sandbox) first.stop();
    const tooSmall = lesson.cluster && !sandbox && memoryWarning(lesson.requires.memory);
    if (tooSmall) page.notices.problem(tooSmall, t("Close other tabs and programs, or use a device with more memory."));
    const tabs = site.storage.notice ? undefined : createTabs(page, site);
    // two tabs opened at the same moment may both start a machine
    await tabs?.open(lesson, { target: page.target, onServer: sandbox !== undefined, onElsewhere: () => first.stop() });
    return { tabs, first, standIns, sandbox, presentLesson, repository };
}

function createTabs(page: Page, { tab, storage, inClass }: Site): LessonTabs {
    return new LessonTabs({
        tab,
        claims: storage.claims,
        save: async id => {
            const lesson = page.shown?.changes.opened(id);
            if (!page.shown || !lesson) return;
            const { changes, workbench, keeper } = page.shown;
            const isShown = lesson === changes.present;
            await handOver(lesson, isShown ? workbench.editor : undefined);
            if (keeper) await handOverVm(id, isShown, keeper);
        },
        onLost: id => {
            inClass?.classroom.release(id);
            if (page.shown?.changes.forget(id)) return;
            page.shown?.keeper?.leave();
            startAnew();
        },
    });
}
