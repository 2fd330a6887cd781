/** The embedded page's parts: those of a lesson, with everything in memory and only the site's files as its internet. */
import built from "virtual:drydock-course";
import { checkpointOwner } from "../../../course/format/cluster-setup/checkpoint-stem";
import type { Lesson } from "../../../course/format/lesson";
import { picturePath, usesFrozenOf } from "../../../course/format/lesson-address";
import { RunningCommands } from "../../../course/runner/running-commands";
import { createBrowserMachine } from "../../../machine/emulator/browser-machine";
import { preparedPath, type Machine } from "../../../machine/machine";
import { withDefaultIndexes } from "../../../sandbox/internet/default-indexes/with-default-indexes";
import { frozenCourses } from "../../../sandbox/internet/frozen/courses";
import { withFrozen } from "../../../sandbox/internet/frozen/with-frozen";
import { createHttpBundle } from "../../../sandbox/internet/http-bundle";
import { memoryStorage } from "../../../sandbox/internet/hub/storage/storage";
import type { Bundle } from "../../../sandbox/internet/internet";
import { createInternet } from "../../../sandbox/internet/router";
import { GuestRelay } from "../../../sandbox/relay/guest-relay";
import { Traffic } from "../../../sandbox/internet/traffic";
import { openPreview } from "../../../sandbox/preview/open";
import { siteUrl } from "../../../shared/browser/site";
import { escapePlus } from "../../../shared/domain/plus-in-paths";
import { translateError, type DrydockError } from "../../../shared/errors";
import { Store } from "../../../shared/state/store";
import { createMemoryStorage } from "../../../shared/storage/memory";
import type { KeptTranscripts } from "../../../shared/storage/saved-transcripts";
import { Notices } from "../../ui/common/notices.svelte";
import type { Settings } from "../../ui/common/settings.svelte";
import { addressOf } from "../../ui/routes/address";
import { Workbench } from "../../ui/workbench.svelte";
import { openLesson, type LessonInHand } from "../lesson/open-lesson";
import { needsOf } from "../session/machine-needs";
import type { PageNetwork } from "../session/network";
import { Session } from "../session/session";
import { StandInChoice } from "../session/stand-ins";
import type { Config } from "../startup/config";

export interface Parts {
    opened: LessonInHand;
    session: Session;
    workbench: Workbench;
    /** Not started. */
    createMachine(): Machine;
}

const noTranscripts: KeptTranscripts = { load: async () => [], add: async () => undefined };

/** In the main page. */
export const lessonUrl = (lesson: string, step?: string): string => siteUrl(addressOf(lesson, step)).href;

export async function compose(lesson: Lesson, config: Config, settings: Settings): Promise<Parts> {
    const notices = new Notices();
    const tell = (error: DrydockError): void => {
        const { message, advice } = translateError(error);
        notices.problem(message, advice);
    };
    const network = offlineNetwork(lesson.id, config, tell);
    const running = new RunningCommands();
    const opened = await openLesson(
        { lesson, part: undefined, previous: undefined, next: undefined },
        createMemoryStorage(),
        { missedImages: network.missedImages, running: () => running.list() },
        tell,
        noTranscripts,
    );
    const needs = needsOf(lesson);
    const prepared = built.machines[checkpointOwner(lesson) ?? ""]?.prepared;
    const createMachine = (): Machine =>
        createBrowserMachine({
            image: { base: siteUrl("vm/").href },
            leastMemory: needs.memory,
            prepared: prepared && preparedPath(prepared),
        });
    const session = new Session({
        createMachine,
        needs,
        lesson: opened,
        network,
        running,
        // the runner: a second origin lets only the main page frame it
        openPreview: ports => openPreview({ ...ports, origins: [], tabs: false }),
    });
    const workbench = new Workbench({
        notices,
        settings,
        lesson: opened,
        sandbox: session,
        course: { index: new Store(undefined), finished: new Store(new Set<string>()), load: async () => undefined },
        webContainers: false,
        picture: (id, path) => siteUrl(picturePath(id, path)).href,
        navigate: (id, step) => void open(lessonUrl(id, step), "_blank", "noopener"),
    });
    return { opened, session, workbench, createMachine };
}

/** Without the mirror, the relay, pack builds and the switch for going online: the host page decides what the guest asks for. */
function offlineNetwork(lessonId: string, config: Config, report: (error: DrydockError) => void): PageNetwork {
    const image = createHttpBundle(siteUrl("vm/").href);
    const bundle: Bundle = { open: (path, signal) => image.open(config.escapedPlus ? escapePlus(path) : path, signal) };
    const choice = new StandInChoice({ read: () => undefined, write: () => undefined });
    const standIns = choice.on;
    const frozenFor = frozenCourses(
        (config.frozen ?? []).filter(course => !config.unlisted?.includes(course)),
        usesFrozenOf,
        folder => createHttpBundle(siteUrl(folder).href),
    );
    const bundled = createInternet(bundle, { hubStorage: async () => memoryStorage(), standIns, report });
    const internet = withFrozen(bundled, { courses: () => frozenFor(lessonId), bundle, standIns, report });
    const traffic = new Traffic();
    const notices = new GuestRelay();
    return {
        internet: traffic.watch(notices.watch(withDefaultIndexes(internet))),
        attach: async guest => notices.attach(guest),
        missedImages: () => traffic.missed.state,
        exchanges: traffic,
        clear: () => traffic.clear(),
        online: new Store(false),
        standIns: choice.state,
        setStandIns: on => choice.choose(on),
        lessonWantsStandIns: (on, byDefault) => choice.lessonWants(on, byDefault),
    };
}
