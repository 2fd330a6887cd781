import { Store } from "../../shared/state/store";

/** Milliseconds. A browser asks for the parts of a document a moment after it has the document. */
const MOMENT = 500;

/** Whether a document is on its way to the preview: from the request for it until it is there with all its parts. */
export class PageLoading extends Store<boolean> {
    #open = 0;

    constructor() {
        super(false);
    }

    /** A request of the preview, which is being answered until `over`. `navigation`: it is one for a document. */
    follow(navigation: boolean, over: Promise<void>): void {
        if (navigation) this.set(true);
        this.#open++;
        const end = () => {
            this.#open--;
            // a download, or an answer without a document, ends in no "load" event
            setTimeout(() => void (this.#open === 0 && this.set(false)), MOMENT);
        };
        over.then(end, end);
    }

    /** The frame has everything. */
    readonly loaded = (): void => this.set(false);
}
