/** Scripts and files of the source as a lesson's `prepare`. */
import { posix } from "node:path";
import type { FileContent } from "../../course/format/file-tree";
import type { Scene } from "./draft";
import { addFile } from "./lesson-files";

/** Where scripts of the source lie in the machine. */
const SCRIPTS = "/opt/lesson";

export class SceneBuilder {
    readonly #scene: Scene = { files: {}, run: [], hidden: false };

    /** `files`: the lesson's, into whose folder prepare/ the sources go. */
    constructor(private readonly files: Map<string, FileContent>) {}

    /** `target`: an absolute path in the machine. */
    put(target: string, content: FileContent): void {
        this.#scene.files[target] = addFile(this.files, "prepare", posix.basename(target), content);
    }

    run(command: string): void {
        if (!this.#scene.run.includes(command)) this.#scene.run.push(command);
    }

    hide(): void {
        this.#scene.hidden = true;
    }

    /** Puts a script into the machine and runs it. */
    script(name: string, text: string): void {
        const target = `${SCRIPTS}/${name}`;
        this.put(target, text);
        const [, interpreter = "bash"] = /^#!\s*(?:\/usr\/bin\/env\s+)?(?:\S*\/)?([\w.]+)/.exec(text) ?? [];
        this.run(`${interpreter === "dash" ? "sh" : interpreter} ${target}`);
    }

    get scene(): Scene | undefined {
        const { files, run } = this.#scene;
        return run.length > 0 || Object.keys(files).length > 0 ? this.#scene : undefined;
    }
}
