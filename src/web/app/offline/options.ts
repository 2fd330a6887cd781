import type { Storage } from "../../../shared/storage/memory";
import type { Notices } from "../../ui/common/notices.svelte";
import type { CourseList } from "../../ui/course-pages/course-list";
import type { KeptPoints } from "../../../machine/checkpoints";
import type { Lessons } from "../courses/lessons";

export interface OfflineOptions {
    /** Vite's server or an author's preview, whose files change all the time. */
    development: boolean;
    lessons: Pick<Lessons, "load">;
    courses: CourseList;
    storage: Storage;
    seed: string;
    notices: Pick<Notices, "say" | "problem">;
    /** Whether a student is signed in to a class. */
    isInClass(): boolean;
    openPoints(): Promise<KeptPoints>;
    /** Saves what this page's lessons have not saved yet. Rejects with "editor.unsaved". */
    save(): Promise<void>;
}
