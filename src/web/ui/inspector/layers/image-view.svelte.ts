import { asDrydockError, type DrydockError } from "../../../../shared/errors";
import type { Stop } from "../../../../shared/async/lifetime";
import { msg } from "../../../../shared/i18n/message";
import type { Images, ImageStep, LayeredImage } from "../../../../sandbox/inspector/layers";
import type { Editor } from "../../editor/editor.svelte";
import { findLines, isDockerfile, type MadeBy } from "./dockerfile-lines";
import { totalsOf } from "./layer-words";

/** One image taken apart: its steps, the lines that made them, and what its layers hide of each other. */
export class ImageView {
    #steps = $state.raw<readonly ImageStep[]>();
    #madeBy = $state.raw<MadeBy>();
    #problem = $state.raw<DrydockError>();
    #wasted = $state<number | "reading">();
    /** Nobody looks at the image any more. */
    #gone = new AbortController();

    constructor(
        private readonly images: Images,
        /** Of the lesson that is open now. */
        private readonly editor: () => Pick<Editor, "entries" | "textAt">,
    ) {}

    /** undefined until they have been read. */
    get steps(): readonly ImageStep[] | undefined {
        return this.#steps;
    }

    get madeBy(): MadeBy | undefined {
        return this.#madeBy;
    }

    get problem(): DrydockError | undefined {
        return this.#problem;
    }

    /** Bytes of files that a higher layer changed or removed; undefined if nobody has counted them. */
    get wasted(): number | "reading" | undefined {
        return this.#wasted;
    }

    read(image: LayeredImage): Stop {
        this.#gone = new AbortController();
        const { signal } = this.#gone;
        const read = async () => {
            const steps = await this.images.steps(image, signal);
            if (signal.aborted) return;
            this.#steps = steps;
            this.#problem = undefined;
        };
        read().catch((thrown: unknown) => this.#fail(thrown, signal));
        return () => this.#gone.abort();
    }

    /** Call it when the steps are there, and when files have come or gone. */
    findLines(): Stop {
        let over = false;
        const steps = (this.#steps ?? []).map(({ instruction }) => instruction);
        const editor = this.editor();
        const paths = editor.entries.filter(({ kind, path }) => kind === "file" && isDockerfile(path));
        const find = async () => {
            const files = await Promise.all(
                paths.map(async ({ path }) => ({ path, text: (await editor.textAt(path)) ?? "" })),
            );
            if (!over) this.#madeBy = findLines(steps, files);
        };
        find().catch((thrown: unknown) => console.warn("The Dockerfiles could not be read.", thrown));
        return () => (over = true);
    }

    /** The lowest layer hides nothing. */
    async countWaste(image: LayeredImage): Promise<void> {
        const { signal } = this.#gone;
        this.#wasted = "reading";
        this.#problem = undefined;
        try {
            let sum = 0;
            for (const layer of image.layers.slice(1)) {
                sum += totalsOf(await this.images.changes(layer, signal)).hidden;
                signal.throwIfAborted();
            }
            this.#wasted = sum;
        } catch (thrown) {
            this.#wasted = undefined;
            this.#fail(thrown, signal);
        }
    }

    #fail(thrown: unknown, signal: AbortSignal): void {
        if (signal.aborted) return;
        this.#problem = asDrydockError(
            thrown,
            "lab.unread",
            msg("The image could not be read."),
            msg("Choose another one and come back, or build it again."),
        );
    }
}
