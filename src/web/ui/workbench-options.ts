/** What the interface is made of, and the lessons that its menu lists. */
import type { ProjectFiles } from "../../course/project/submitted-files";
import type { RubricOptions } from "../../course/project/run-rubric";
import type { ShownRun } from "../../course/project/results";
import type { Lesson } from "../../course/format/lesson";
import type { Readable } from "../../shared/state/store";
import type { CourseIndex } from "../../course/format/packaging/packed-course";
import type { AuthorNews } from "./author/news";
import type { Notices } from "./common/notices.svelte";
import type { Settings } from "./common/settings.svelte";
import type { KeptMachines } from "./checkpoints/checkpoints";
import type { OpenLesson } from "./open-lesson";
import type { Placement } from "./placement/placement";
import type { OpenDrill } from "./practice/drill";
import type { Sandbox } from "./sandbox";
import type { LessonSearch } from "./search/lesson-search.svelte";
import type { CourseList } from "./course-pages/course-list";
import type { MakeScreen, RecalledTerminal } from "./terminal/terminal-tab.svelte";

export interface WorkbenchOptions {
    /** Shows problems from the very start, before there is a workbench. */
    notices?: Notices;
    /** The lesson to begin with. */
    lesson: OpenLesson;
    course: CourseMenu;
    sandbox: Sandbox;
    /** Only where the server offers sandboxes. */
    placement?: Placement | undefined;
    /** false: lessons do not offer StackBlitz's Node.js. */
    webContainers?: boolean | undefined;
    settings: Settings;
    /** Opens another lesson, or a step. */
    navigate(lesson: string, step?: string): void;
    /** Address of a picture of a lesson, by the lesson's id and the picture's path as the prose writes it. */
    picture?: (lesson: string, path: string) => string | undefined;
    /** The pages outside the lessons, and how to go there: to the list of courses, or to a page of the open lesson's course. */
    startPage?: { list: CourseList; search: LessonSearch; open(page: "start" | "course" | "practice"): void };
    /** Left out where nothing of a machine can be kept. */
    kept?: KeptMachines;
    /** Set if the page was loaded for a drill. */
    drill?: OpenDrill | undefined;
    /** In a fresh VM. Rejects if that does not start. Left out where no project can be opened. */
    testProject?: (
        project: Lesson,
        files: ProjectFiles,
        options: Pick<RubricOptions, "signal" | "onItem">,
    ) => Promise<ShownRun>;
    /** Terminals of the kept machine that the page continues. */
    terminals?: readonly RecalledTerminal[] | undefined;
    /** Only in an author's preview. */
    author?: Readable<AuthorNews> | undefined;
    /** How a terminal gets its screen; xterm.js when left out. */
    makeScreen?: MakeScreen;
}

/** All lessons, for the menu. */
export interface CourseMenu {
    /** undefined until it has been loaded. */
    readonly index: Readable<CourseIndex | undefined>;
    /** Ids of lessons that the student has finished before. */
    readonly finished: Readable<ReadonlySet<string>>;
    /** Call it when the menu is opened. Rejects with a DrydockError. */
    load(): Promise<unknown>;
}
