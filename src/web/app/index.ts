/**
 * The page's first script, kept small: the machine takes longest, so its thread and download start before the interface
 * is even loaded. The address says which lesson is opened, and so which machine it needs, without a look at the course.
 */
import built from "virtual:drydock-course";
import { openedLinkId } from "../../shared/browser/profile";
import { siteUrl } from "../../shared/browser/site";
import {
    courseOf,
    hasOwnCourse,
    isExamLesson,
    isPlayground,
    lessonPath,
    type MachineNeeds,
} from "../../course/format/lesson-address";
import { createBrowserMachine } from "../../machine/emulator/browser-machine";
import { isLinkAddress, isStudioAddress, parseAddress } from "../ui/routes/address";
import { preparedPath, type StartFrom } from "../../machine/machine";
import { isFramed } from "./startup/framed";
import { lastPoint } from "./checkpoints/last-checkpoint";
import { firstPublished, keptCourseIds, wantsStartPage } from "./startup/first-page";
import { startMachine } from "./startup/starting";
import { lessonMayBeFree } from "./tabs/tab";
import { missingFeatures } from "./startup/browser-features";
import { secretIn } from "../../machine/remote/address";
import { wantsServer } from "./server-guest/choice";

/** The site's image. */
const base = siteUrl("vm/").href;
const createMachine = ({ memory, prepared }: MachineNeeds, boot?: StartFrom) =>
    createBrowserMachine({
        image: { base },
        leastMemory: memory,
        boot,
        prepared: prepared && preparedPath(prepared),
    });
/** Not part of the first script: most visits need it later. */
const openPoints = async () => (await import("../../machine/emulator/checkpoints/browser-checkpoints")).openPoints();
/** Revalidated: a static host may not say how long a lesson can be cached, and browsers then guess. */
const fetchFile = (path: string) => fetch(siteUrl(path), { cache: "no-cache" });

const config = fetch(siteUrl("config.json"), { cache: "no-store" });
config.catch(() => undefined); // whoever reads it reports the error
const start = firstPublished(config).then(first => ({ ...built, first: first ?? built.first }));
// what a link has brought runs only in the emulator
const inLink = openedLinkId() !== undefined;
const nativeSecret = inLink ? undefined : secretIn(location.search);
const asked = parseAddress(location.hash);
const isStudio = isStudioAddress(location.hash);
const isLink = isLinkAddress(location.hash);

// A link, the studio and each of its drafts take a page load. This listener is the first, so nothing else sees their addresses.
function reloadForOwnPage(event: Event): void {
    if (!isStudio && !isLink && !isStudioAddress(location.hash) && !isLinkAddress(location.hash)) return;
    event.stopImmediatePropagation();
    location.reload();
}
addEventListener("hashchange", reloadForOwnPage);

/** undefined: the student chooses on the start page, or there is none. */
async function lessonToOpen(): Promise<string | undefined> {
    if (asked || isStudio || isLink) return asked?.lesson;
    return (await wantsStartPage(location.hash, config)) ? undefined : (await start).first;
}

/** undefined: another tab may hold the lesson, and the machine waits until this tab has it. */
async function begin(lesson: string | undefined, needs: MachineNeeds) {
    if (lesson === undefined || !(await lessonMayBeFree(lesson))) return undefined;
    const point = await lastPoint(lesson, openPoints);
    return startMachine(createMachine(needs, point && { point: point.id }), point);
}

function request(lesson: string | undefined): Promise<Response> | undefined {
    if (lesson === undefined || isPlayground(lesson) || keptCourseIds().includes(courseOf(lesson) ?? ""))
        return undefined;
    const content = fetchFile(lessonPath(lesson));
    content.catch(() => undefined); // whoever reads it reports the error
    return content;
}

const missing = missingFeatures();
const main = missing.length === 0 && !isLink ? import("./main") : undefined;
void lessonToOpen().then(async lesson => {
    if (isFramed()) return (await import("./startup/own-tab")).offerOwnTab();
    if (isLink && missing.length === 0) return (await import("./links/link-page")).showLink(config);
    // what a lesson of another course needs is in its own file; most need the usual machine
    const needs = (lesson !== undefined && built.machines[lesson]) || {};
    if (!main)
        return (await import("./startup/reader")).read({ missing, own: hasOwnCourse(await start), config, fetchFile });
    // only the class server knows whether an exam's challenge may open
    const early = lesson !== undefined && isExamLesson(lesson) ? undefined : lesson;
    const first = nativeSecret === undefined && !wantsServer() ? begin(early, needs) : Promise.resolve(undefined);
    const content = request(early);
    (await main).open({
        base,
        nativeSecret,
        createMachine,
        openPoints,
        first,
        needs,
        start: await start,
        lesson,
        content,
        step: asked?.step,
        config,
        fetchFile,
        stopReloading: () => removeEventListener("hashchange", reloadForOwnPage),
    });
});
