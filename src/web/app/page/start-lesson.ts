/** Once the lesson is shown: follows the address, starts the machine, and then whatever can wait for it. */
import { delay } from "../../../shared/async/abort";
import { currentMemory } from "../checkpoints/page-memory";
import { recalled } from "../checkpoints/restore-lesson";
import { addressBar } from "../lesson/address-bar";
import { saveAgain } from "../lesson/save-again";
import { parseAddress } from "../../ui/routes/address";
import { preloadPages } from "../startup/choose-lesson";
import { mark } from "../startup/marks";
import type { Claim } from "./claim-lesson";
import { preparedFor } from "./first-machine";
import type { Page, Site } from "./page";
import type { LessonPage } from "./show-lesson";

/**
 * The editor comes last, since evaluating it takes one of the two cores on which a machine starts: when that is done, when the
 * student turns to the editor, or after this long. Until it is there, files are shown as plain text.
 */
const EDITOR_MILLISECONDS = 8_000;

/** Downloads resume once the VM has started, or after this long. */
const OFFLINE_MILLISECONDS = 60_000;

/** Resolves when the last of the page's code is loaded. */
export async function startLesson(page: Page, site: Site, claim: Claim, shown: LessonPage): Promise<void> {
    const { tell } = page;
    const { handIns, placement, inClass } = site;
    const { changes, workbench, keeper, session, visit, machineStart, course } = shown;
    const { present } = changes;
    shown.author?.follow(new EventSource("/author/events"));
    keeper?.start();
    visit.drill?.attach({ engine: present.engine, keeper, reload: () => changes.repeat() });
    placement?.attach({ session, workbench, keeper });
    shown.services.remote?.saveOnUnload(session, workbench, () =>
        handIns.forCheckpoint(currentMemory(session.life, changes.present, workbench.terminals.memory)),
    );
    inClass?.attach({ workbench, lessons: changes, keeper, sandbox: claim.sandbox });
    site.storage.closed.listen(() => void saveAgain({ lessons: changes.all, storage: visit.storage, keeper, tell }));
    const starting = machineStart.start();
    const { memory } = machineStart;
    handIns.follow({ lessons: changes, saveFiles: () => workbench.saveOrStay(), session }, starting, memory);
    void session
        .start(recalled(starting, present, memory, tell))
        .then(() => course.load().catch((thrown: unknown) => console.warn(thrown)));
    void site.link?.fill(shown);
    followAddress(page, site, claim, shown);
    startBackgroundWork(page, site, shown);
    await Promise.race([session.calm, workbench.code.wanted, delay(EDITOR_MILLISECONDS)]);
    await workbench.code.load();
    mark("editor");
    await preloadPages(); // so that they open even if the server is away by then
}

function followAddress({ opening }: Page, { inClass }: Site, { presentLesson }: Claim, shown: LessonPage): void {
    const { changes, workbench, visit } = shown;
    const follow = async (): Promise<void> => {
        await changes.follow();
        visit.onShown(presentLesson().id);
        inClass?.classroom.show(workbench.startShown ? undefined : presentLesson().id);
    };
    opening.stopReloading();
    addEventListener("hashchange", () => void follow());
    visit.onShown(presentLesson().id);
    // the student may have gone on while the page was loading
    if (parseAddress(addressBar.hash)?.lesson !== presentLesson().id) void follow();
}

function startBackgroundWork({ opening }: Page, { config, offline }: Site, shown: LessonPage): void {
    const { session, visit } = shown;
    const { packs, held, remote } = shown.services;
    void session.calm.then(() => visit.drill?.cleanUp());
    void Promise.race([session.calm, delay(OFFLINE_MILLISECONDS)]).then(() => offline.start());
    if (!config.prefetch || remote) return;
    session.calm
        .then(() => import("../prefetch/follow-lessons"))
        .then(({ prefetchLessons }) =>
            prefetchLessons({ session, packs, config, held, preparedFor: lesson => preparedFor(opening, lesson) }),
        )
        .catch((thrown: unknown) => console.warn("Lessons are not prefetched.", thrown));
}
