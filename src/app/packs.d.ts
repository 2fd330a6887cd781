import { type Readable } from "../base/store";
import type { Bundle } from "../internet/internet";
import { type BuildPack } from "../internet/packs/unbuilt";
import type { Lesson } from "../lesson/lesson";
import type { AwaitedPack } from "../ui/packs/awaited-pack";
/** `fetch`, with a path relative to the site. */
export type AskServer = (path: string, init: RequestInit) => Promise<Response>;
export declare class PagePacks {
    #private;
    private readonly bundle;
    private readonly ask;
    constructor(bundle: Bundle, ask: AskServer);
    get awaited(): Readable<readonly AwaitedPack[]>;
    /** For a request of the guest. The build is followed further when the request stops waiting. */
    readonly build: BuildPack;
    /** Resolves when the lesson's packs are built. Rejects with the first failure; the other builds continue. */
    forLesson(lesson: Lesson): Promise<void>;
}
