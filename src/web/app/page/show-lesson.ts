/** Builds the session and the workbench around the page's first lesson, and shows them. */
import { mount } from "svelte";
import { usesRealImages } from "../session/real-images";
import { breath } from "../../../shared/async/yield";
import { DrydockError, translateError } from "../../../shared/errors";
import { t } from "../../../shared/i18n/translate";
import { courseOf } from "../../../course/format/lesson-address";
import { RunningCommands } from "../../../course/runner/running-commands";
import { openPreview } from "../../../sandbox/preview/open";
import App from "../../ui/App.svelte";
import { LONG_SHOWN_MILLISECONDS } from "../../ui/common/notices.svelte";
import { addressOf, addressOfPage, START_ADDRESS } from "../../ui/routes/address";
import type { CourseMenu } from "../../ui/workbench-options";
import { Workbench } from "../../ui/workbench.svelte";
import { CheckpointList } from "../checkpoints/checkpoint-list";
import { MachineKeeper } from "../checkpoints/checkpoint-saver";
import { recalledTerminals } from "../checkpoints/restore-lesson";
import { OTHER_VM } from "../checkpoints/shared-vm";
import { goneBases } from "../checkpoints/site-image";
import { createCourseMenu } from "../courses/course-menu";
import type { LoadedLesson } from "../courses/lessons";
import { addressBar } from "../lesson/address-bar";
import type { Author } from "../lesson/author";
import { LessonChanges } from "../lesson/lesson-changes";
import type { LessonInHand } from "../lesson/open-lesson";
import { needsOf } from "../session/machine-needs";
import { Session } from "../session/session";
import { mark } from "../startup/marks";
import type { Claim } from "./claim-lesson";
import { openGuestServices, type GuestServices } from "./guest-services";
import { planMachineStart, type MachineStart } from "./machine-start";
import type { Page, ShownLesson, Site } from "./page";
import type { Visit } from "./visit";

export interface LessonPage extends ShownLesson {
    visit: Visit;
    services: GuestServices;
    machineStart: MachineStart;
    session: Session;
    course: CourseMenu;
    author: Author | undefined;
}

/** Where the lesson opens. `isChosen`: the student has just chosen it on the start page. */
export interface Entry {
    step: string | undefined;
    isChosen: boolean;
}

/** The machine is not followed yet: see `startLesson`. */
export async function showLesson(
    page: Page,
    site: Site,
    claim: Claim,
    visit: Visit,
    entry: Entry,
): Promise<LessonPage> {
    const { opening, notices, settings } = page;
    const { config, handIns, placement } = site;
    const { lesson } = visit.first;
    // so that a reload and a bookmark lead here, and not to the list of courses
    if (addressBar.hash.length < 2) addressBar.replace(addressOf(lesson.id));
    const services = await openGuestServices(page, site, claim, visit);
    const running = new RunningCommands();
    const open = lessonOpener(page, site, visit, services, running);
    const first = await open(visit.first);
    const present = (): LessonInHand => page.shown?.changes.present ?? first;
    const presentId = (): string => claim.presentLesson().id;
    const machineStart = await planMachineStart(page, site, claim, visit, services);
    const session = new Session({
        createMachine: machineStart.createMachine,
        beforeStart: machineStart.beforeStart,
        native: services.remote !== undefined,
        needs: needsOf(lesson),
        usesRealImages: () => usesRealImages(claim.presentLesson(), config, services.network),
        importedCourseOf: ({ id }) => [courseOf(id)].find(course => course && site.opened.hasServed(course)),
        lesson: first,
        network: services.network,
        running,
        openPreview: ports =>
            openPreview({
                ...ports,
                origins: config.previewOrigins,
                tabs: config.previewTabs,
                prefetch: config.prefetch,
            }),
        ...handIns.shells,
    });
    const keeper =
        machineStart.machine.checkpoints &&
        new MachineKeeper({
            session,
            points: opening.openPoints,
            present,
            terminals: () => workbench.terminals.memory,
            from: machineStart.point,
            amend: handIns.forCheckpoint,
            onProblem: error => {
                const { message, advice } = translateError(error);
                const action = { label: t("Checkpoints"), run: () => void workbench.kept?.open() };
                if (error.code === OTHER_VM) notices.say(`${message} ${advice}`, action, LONG_SHOWN_MILLISECONDS);
                else notices.problem(message, advice, action);
            },
        });
    keeper?.follow(first);
    const course = createCourseMenu(site.lessons, site.progress, presentId);
    const author = config.author
        ? new (await import("../lesson/author")).Author({ present, load: visit.load, giveWay: () => session.giveWay() })
        : undefined;
    const workbench: Workbench = new Workbench({
        author: author?.news,
        notices,
        lesson: first,
        course,
        sandbox: session,
        placement: config.sandboxes && placement,
        webContainers: config.webContainers,
        kept: keeper && checkpointList(page, keeper, present),
        drill: visit.drill,
        testProject: async (...args) => {
            // the warm-up of the student's own VM would compete for the CPU
            void session.giveWay();
            return (await import("../project/test-in-tab")).testInTab(opening, services, ...args);
        },
        terminals: recalledTerminals(lesson.id, machineStart.memory),
        settings,
        picture: (id, path) => site.content.picture(id, path),
        navigate: (id, step) => location.assign(addressOf(id, step)),
        startPage: {
            ...site.outside,
            open: to => location.assign(to === "start" ? START_ADDRESS : addressOfPage(to, courseOf(presentId()))),
        },
    });
    await breath();
    mount(App, { target: page.target, context: site.context, props: { workbench, packs: services.packs.awaited } });
    mark("shown");
    await breath();
    workbench.start(entry.step, entry.isChosen);
    const changes = new LessonChanges({
        lessons: site.lessons,
        tabs: claim.tabs,
        open,
        workbench,
        session,
        keeper,
        openPoints: opening.openPoints,
        remote: services.remote,
        placement,
        drill: visit.drill,
        address: addressBar,
        present: first,
        first: opening.start.first ?? lesson.id,
    });
    page.shown = { changes, workbench, keeper };
    return { ...page.shown, visit, services, machineStart, session, course, author };
}

/** Opens a lesson, and has everything follow it that records or serves one. */
function lessonOpener(
    page: Page,
    { handIns, inClass }: Site,
    visit: Visit,
    { network, packs }: GuestServices,
    running: RunningCommands,
): (loaded: LoadedLesson) => Promise<LessonInHand> {
    const surroundings = { missedImages: network.missedImages, running: () => running.list() };
    return async loaded => {
        const opened = handIns.recorder.follow(await visit.open(loaded, surroundings));
        page.shown?.keeper?.follow(opened);
        inClass?.classroom.follow(opened);
        // a site that cannot be reached is reported by whatever needs it first
        packs.forLesson(loaded.lesson).catch((thrown: unknown) => {
            if (thrown instanceof DrydockError && thrown.code.startsWith("pack.")) page.tell(thrown);
            else console.warn("The lesson's packs could not be requested.", thrown);
        });
        return opened;
    };
}

const checkpointList = ({ opening, save }: Page, keeper: MachineKeeper, present: () => LessonInHand): CheckpointList =>
    new CheckpointList({
        keeper,
        points: opening.openPoints,
        present,
        goneBases: goneBases(opening.base),
        saveFiles: save,
        reload: (lesson, step) => {
            addressBar.replace(addressOf(lesson, step));
            addressBar.reload();
        },
    });
