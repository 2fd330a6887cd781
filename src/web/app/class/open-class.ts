/** Puts the class into the page. This file and what it imports are loaded only from a class server. */
import { mount } from "svelte";
import { delay } from "../../../shared/async/abort";
import { PROFILE_KEY, profile } from "../../../shared/browser/profile";
import { siteUrl, storageName } from "../../../shared/browser/site";
import { joinCodeIn } from "../../../classroom/api/codes";
import { savedHistory } from "../../../course/practice/saved-history";
import { keptTranscripts } from "../../../shared/storage/saved-transcripts";
import type { OpenedStorage } from "../../../shared/storage/open";
import { t } from "../../../shared/i18n/translate";
import { START_ADDRESS } from "../../ui/routes/address";
import ClassDialogs from "../../ui/class/ClassDialogs.svelte";
import { ClassView } from "../../ui/class/class-view.svelte";
import { WorkbenchDesk } from "../../ui/class/live/workbench-desk";
import { classContext } from "../../ui/class/class-context";
import type { Notices } from "../../ui/common/notices.svelte";
import type { CourseList } from "../../ui/course-pages/course-list";
import type { Workbench } from "../../ui/workbench.svelte";
import type { PageHandIns } from "../lesson/hand-in";
import type { LessonChanges } from "../lesson/lesson-changes";
import type { MachineKeeper } from "../checkpoints/checkpoint-saver";
import type { SandboxGuest } from "../server-guest/sandbox-guest";
import { ACCOUNTS_KEY } from "./accounts";
import { acceptLaunch } from "./launch";
import { PageClassroom } from "./page-classroom";
import { openPresenter } from "./presenting";
import { memoryLedger, storedLedger } from "../../../classroom/api/sync/ledger";

export interface ClassParts {
    storage: OpenedStorage;
    handIns: Pick<PageHandIns, "seed" | "saved">;
    notices: Notices;
}

/** The page once a lesson is open. */
export interface LessonPage {
    workbench: Pick<Workbench, "saveOrStay" | "terminals" | "editor" | "lesson" | "run" | "startShown" | "panes">;
    lessons: Pick<LessonChanges, "all" | "present">;
    keeper: Pick<MachineKeeper, "idle" | "leave"> | undefined;
    sandbox?: Pick<SandboxGuest, "end" | "detachIfAway"> | undefined;
}

export interface OpenClass {
    classroom: PageClassroom;
    /** Adds the dialogs to the document. Returns the context in which components find the class. */
    mount(list: CourseList): Map<unknown, unknown>;
    attach(page: LessonPage): void;
}

/** Milliseconds that signing in or out waits for a checkpoint: a VM whose server is away may never finish one. */
const CHECKPOINT_WAIT = 10_000;

async function save({ workbench, lessons, keeper }: LessonPage): Promise<void> {
    await workbench.saveOrStay();
    const stored = lessons.all.flatMap(({ engine, workspace }) => [engine.idle(), workspace.idle()]);
    await Promise.race([Promise.all([...stored, keeper?.idle()]), delay(CHECKPOINT_WAIT)]);
}

/** The code leaves the address bar, so that a reload or a bookmark does not ask to join again. */
function takeJoinCode(): string | undefined {
    const code = joinCodeIn(location.search);
    if (code !== undefined) history.replaceState(history.state, "", location.pathname + location.hash);
    return code;
}

/** Never resolves if the page is in another student's profile: it is then loaded anew. */
export async function openClass({
    storage,
    handIns: { seed, saved: recordings },
    notices,
}: ClassParts): Promise<OpenClass> {
    let page: LessonPage | undefined;
    let view: ClassView | undefined;
    let isReloading = false;
    const reload = (toStart: boolean): void => {
        // one sign-out in another tab causes several storage events, and each would restart the navigation
        if (isReloading) return;
        isReloading = true;
        page?.keeper?.leave();
        page?.sandbox?.end();
        if (toStart) history.replaceState(null, "", START_ADDRESS);
        location.reload();
    };
    const classroom = new PageClassroom({
        site: siteUrl("").href,
        stores: { ...storage, recordings, transcripts: keptTranscripts(), history: savedHistory() },
        ledger: storage.notice ? memoryLedger() : storedLedger(profile()),
        seed,
        save: async () => page && (page.sandbox?.detachIfAway(save(page)) ?? save(page)),
        reload,
        staffTyping: terminal => view?.desk?.staffTyping(terminal) ?? [],
        onConflict: (path, copy) =>
            notices.problem(
                t('You changed "{path}" both here and on another computer.', { path }),
                t('The other computer\'s version is now in "{copy}". Compare them, then delete that file.', { copy }),
            ),
    });
    acceptLaunch();
    if (!classroom.followAccounts()) await new Promise(() => reload(false));
    const follow = () => classroom.followAccounts() || reload(true);
    const keys = [PROFILE_KEY, ACCOUNTS_KEY].map(key => storageName(key));
    addEventListener("storage", ({ key }) => key !== null && keys.includes(key) && follow());
    // a page that comes back from the browser's history has missed those events
    addEventListener("pageshow", ({ persisted }) => {
        if (!persisted) return;
        isReloading = false;
        follow();
    });
    return {
        classroom,
        mount(list) {
            view = new ClassView(classroom, list, takeJoinCode(), openPresenter());
            const context = classContext(view);
            mount(ClassDialogs, { target: document.body, context });
            return context;
        },
        attach(attached) {
            page = attached;
            if (view) view.desk = new WorkbenchDesk(attached.workbench, () => view?.exams.running !== undefined);
            classroom.show(attached.lessons.present.engine.state.lesson.id);
        },
    };
}
