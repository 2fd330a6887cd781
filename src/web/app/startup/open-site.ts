/** The parts of the page that need no open lesson and no VM: courses, storage, the LMS or class, and offline use. */
import { lessonTranslations } from "../../ui/translation/lesson-translations.svelte";
import { DrydockError } from "../../../shared/errors";
import { openedLinkId, profileOfLms } from "../../../shared/browser/profile";
import { courseOf, hasOwnCourse, picturePath } from "../../../course/format/lesson-address";
import type { Storage } from "../../../shared/storage/memory";
import { keptCourses } from "../../../shared/storage/saved-courses";
import type { KeptValues } from "../../../shared/storage/saved-values";
import { openStorage } from "../../../shared/storage/open";
import type { Notices } from "../../ui/common/notices.svelte";
import type { CourseTexts } from "../../ui/course-pages/course-list";
import { deviceContext } from "../../ui/device-check/device";
import { offlineContext } from "../../ui/offline/context";
import { LessonSearch } from "../../ui/search/lesson-search.svelte";
import { readConfig } from "./config";
import { inspectDevice, measureSpeed } from "./device-probe";
import { Courses } from "../courses/course-list";
import { firstLesson } from "./first-lesson";
import { PageHandIns } from "../lesson/hand-in";
import { Lessons } from "../courses/lessons";
import { explainLesson } from "../offline/not-downloaded";
import { PageOffline } from "../offline/page-offline";
import { takeRestoreNote } from "../offline/pending-restore";
import { OpenedCourses } from "../courses/opened-courses";
import { askAboutServedIds } from "../courses/same-id";
import type { Opening } from "./opening";
import { keptCourseIds } from "./first-page";
import { studentSeed } from "../lesson/student";
import { wantsServer } from "../server-guest/choice";
import { tabName } from "../tabs/tab";

interface SiteParts {
    kept: KeptValues;
    notices: Notices;
    tell: (error: DrydockError) => void;
    /** Saves the lessons that are open by then. */
    save: () => Promise<void>;
}

/** undefined: the site has no lesson. `read` is the lesson that the address names, loaded while the storage opens. */
export async function openSite(opening: Opening, { kept, notices, tell, save }: SiteParts) {
    const { openPoints, start, fetchFile } = opening;
    const configured = readConfig(opening.config);
    // in a link's profile, the page has no class, no exams and no sandbox on a server
    const linkId = openedLinkId();
    const opened = new OpenedCourses({
        kept: keptCourses(),
        served: configured.then(one => one.courses),
        examFiles: linkId ? undefined : async () => (await import("../class/exam-files")).fetchExamFiles(),
        tell,
    });
    const link = linkId ? await (await import("../links/link-tab")).LinkTab.open(linkId, opened) : undefined;
    await askAboutServedIds((await configured).courses, opened, kept);
    const fetchLesson = opened.fetchFrom(path => explainLesson(fetchFile(path)));
    const restored = takeRestoreNote()
        ? await (await import("../offline/restore-backup")).restoreHeld(kept, fetchLesson)
        : undefined;
    const lms = profileOfLms() ? await (await import("../scorm/open-lms")).openLms(kept, tell) : undefined;
    const { playgrounds } = await configured;
    lessonTranslations.loadFrom(fetchLesson);
    const lessons = new Lessons(studentSeed(kept, lms?.seed), fetchLesson, playgrounds);
    const tab = tabName(() => sessionStorage);
    const [config, stores, read] = await Promise.all([
        configured,
        openStorage(undefined, tab),
        opening.lesson === undefined
            ? undefined
            : firstLesson(lessons, await requested(opening, opened), start.first, tell),
    ]);
    const own = hasOwnCourse(start);
    if (!own && config.courses.length === 0 && keptCourseIds().length === 0) return undefined;
    const storage = (await lms?.follow(stores, lessons, studentSeed(kept))) ?? stores;
    if (storage.notice) tell(storage.notice);
    const handIns = new PageHandIns(studentSeed(kept), storage, lessons);
    const inClass =
        config.class && !profileOfLms() && !link
            ? await (await import("../class/open-class")).openClass({ storage, handIns, notices })
            : undefined;
    const placement =
        opening.nativeSecret === undefined && !link && (config.sandboxes || wantsServer())
            ? new (await import("../server-guest/page-placement")).PagePlacement({
                  config: config.sandboxes,
                  classToken: () => inClass?.classroom.token,
                  notices,
                  save,
              })
            : undefined;
    const progress = inClass?.classroom.progress ?? storage.progress;
    const served = config.courses.filter(id => !config.unlisted?.includes(id));
    const content: CourseTexts = {
        glossary: course => lessons.loadGlossary(course),
        lesson: async id => (await lessons.load(id)).lesson,
        picture: (id, path) =>
            opened.picture(picturePath(id, path)) ?? new URL(picturePath(id, path), document.baseURI).pathname,
    };
    const courses = new Courses({
        lessons,
        opened,
        progress,
        storedLessons: () => storedLessons(storage, opening),
        served,
        own,
        playgrounds,
        handIns,
        content,
    });
    const followClass = (): void => void courses.showOfClass(inClass?.classroom.state.about?.courses ?? []);
    inClass?.classroom.subscribe(followClass);
    followClass();
    const outside = { list: courses, search: new LessonSearch(courses) };
    const offline = new PageOffline({
        development: import.meta.env.DEV || config.author,
        lessons,
        courses,
        storage,
        seed: studentSeed(kept),
        notices,
        isInClass: () => inClass?.classroom.state.member !== undefined,
        openPoints,
        save,
    });
    const device = deviceContext({
        hasSandboxes: config.sandboxes !== undefined,
        inspect: sizes => inspectDevice(sizes, storage.notice),
        measure: async (signal, onStarted) => measureSpeed(opening.createMachine({}), signal, onStarted),
    });
    const context = new Map([...device, ...offlineContext(offline.show), ...(inClass?.mount(courses) ?? [])]);
    if (opening.lesson === undefined) offline.start();
    if (restored) offline.show(restored);
    return {
        config,
        opened,
        content,
        lessons,
        read,
        tab,
        storage,
        progress,
        handIns,
        inClass,
        link,
        placement,
        offline,
        outside,
        context,
    };
}

async function storedLessons(storage: Storage, { openPoints }: Opening): Promise<string[]> {
    const lessons = await storage.lessons();
    try {
        return [...lessons, ...(await (await openPoints()).list()).map(({ lesson }) => lesson)];
    } catch (thrown) {
        // a browser that stores no checkpoints can still open a course
        if (thrown instanceof DrydockError && thrown.code === "point.no-storage") return lessons;
        throw thrown;
    }
}

/** The first script does not know which courses were opened from files, and may have asked the server for one. */
async function requested(
    { lesson, content }: Opening,
    opened: OpenedCourses,
): Promise<Pick<Opening, "lesson" | "content">> {
    const course = courseOf(lesson!);
    const here = course !== undefined && (await opened.ids()).includes(course);
    return { lesson, content: here ? undefined : content && explainLesson(content) };
}
