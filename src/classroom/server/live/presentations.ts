/** The terminals that instructors show: one to the whole class, or one to each section. */
import { ALIVE_SECONDS } from "../../api/limits";
import { fromPresenterSchema, type ToPresenter, type ToStudent } from "../../api/live/protocol";
import type { Peer } from "./peer";
import { Relay } from "./relay";

type Page = Peer<ToStudent>;

export interface PresentationParts {
    presenter: Peer<ToPresenter>;
    /** As the students see it. */
    name: string;
    /** null: the whole class. */
    section: string | null;
    /** The students who may see it now. */
    audience(): number[];
}

interface Presentation extends PresentationParts {
    relay: Relay;
}

export class Presentations {
    readonly #running = new Set<Presentation>();
    readonly #shown = new Map<Page, Presentation>();

    constructor(private readonly pagesOf: (student: number) => Iterable<Page>) {}

    /** Ends those whose audience overlaps. */
    add(parts: PresentationParts): void {
        const { presenter, name, section } = parts;
        for (const other of this.#running)
            if (section === null || other.section === null || other.section === section)
                other.presenter.end(`${name} is now showing another terminal.`);
        const presentation = { ...parts, relay: new Relay() };
        this.#running.add(presentation);
        // an exam ends by the clock, while the terminal may be silent
        const timer = setInterval(() => this.updateViewers(), ALIVE_SECONDS * 1_000).unref();
        presenter.lifetime.add(() => {
            clearInterval(timer);
            presentation.relay.close();
            this.#running.delete(presentation);
            this.#hide(shown => shown === presentation);
        });
        presenter.receive(fromPresenterSchema, message => {
            // an exam may have begun since the last output
            this.updateViewers();
            presentation.relay.push(message);
        });
        presenter.send({ kind: "presenting" });
        this.updateViewers();
    }

    updateViewers(): void {
        const wanted = new Map<Page, Presentation>();
        for (const presentation of this.#running)
            for (const student of presentation.audience())
                for (const page of this.pagesOf(student)) wanted.set(page, presentation);
        this.#hide((shown, page) => wanted.get(page) !== shown);
        for (const [page, presentation] of wanted) {
            if (this.#shown.has(page)) continue;
            this.#shown.set(page, presentation);
            page.send({ kind: "presenter", name: presentation.name });
            presentation.relay.add(page);
        }
    }

    #hide(matches: (shown: Presentation, page: Page) => boolean): void {
        for (const [page, shown] of this.#shown) {
            if (!matches(shown, page)) continue;
            this.#shown.delete(page);
            shown.relay.remove(page);
            page.send({ kind: "presenter", name: null });
        }
    }
}
