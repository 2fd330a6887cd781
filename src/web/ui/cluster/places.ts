/** Where things are in the panel's pictures. */

export const WIDTH = 360;

/** Of the circle on which containers are. */
const RADIUS = 112;

/** Below each container, for a word about its state. */
const ROOM_BELOW = 38;

export interface Point {
    x: number;
    y: number;
}

/** A share of the circle, 0 to 1, clockwise from the top. */
export function onCircle(share: number, radius: number, centre: Point): Point {
    const angle = 2 * Math.PI * share;
    return { x: centre.x + radius * Math.sin(angle), y: centre.y - radius * Math.cos(angle) };
}

/** Data of an SVG path: clockwise along the circle. `from` and `length` are shares of it, 0 to 1. */
export function arc(from: number, length: number, radius: number, centre: Point): string {
    // two halves, because an arc cannot be a whole circle
    const [start, middle, end] = [0, length / 2, length].map(way => onCircle(from + way, radius, centre));
    const step = ({ x, y }: Point) => `A${radius} ${radius} 0 0 1 ${x} ${y}`;
    return `M${start!.x} ${start!.y}${step(middle!)}${step(end!)}`;
}

export interface Places {
    height: number;
    at(name: string): Point;
    /** Where a link has its mark. */
    mark(one: string, other: string): Point;
}

/** The containers in a circle; two of them side by side. */
export function places(names: readonly string[]): Places {
    const few = names.length <= 2;
    const centre = { x: WIDTH / 2, y: few ? 40 : 136 };
    const turn = few ? -0.25 : 0;
    const points = new Map(
        names.map((name, index) => [
            name,
            names.length === 1 ? centre : onCircle(index / names.length + turn, RADIUS, centre),
        ]),
    );
    const lowest = Math.max(...[...points.values()].map(({ y }) => y), 0);
    const at = (name: string) => points.get(name) ?? centre;
    return {
        height: lowest + ROOM_BELOW,
        at,
        mark: (one, other) => {
            // in the middle, except of links across the circle: those may meet there
            const steps = Math.abs(names.indexOf(one) - names.indexOf(other));
            const share = steps === 1 || steps === names.length - 1 ? 0.5 : 0.4;
            const [a, b] = [at(one), at(other)];
            return { x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share };
        },
    };
}

/** One stop for the Tab key in a picture with many buttons; arrow keys move between them, as in a toolbar. */
export function arrows(picture: Element): () => void {
    const buttons = () => [...picture.querySelectorAll<SVGElement>("[role=button]")];
    const stopAt = (stop: Element | undefined) => {
        for (const button of buttons()) button.setAttribute("tabindex", button === stop ? "0" : "-1");
    };
    const current = () => buttons().find(button => button.getAttribute("tabindex") === "0");
    const ensure = () => {
        if (!current()) stopAt(buttons()[0]);
    };
    const onFocus = ({ target }: Event) => stopAt(buttons().find(button => button === target));
    const onKey = (event: Event) => {
        const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[(event as KeyboardEvent).key];
        const all = buttons();
        const at = all.findIndex(button => button === event.target);
        if (step === undefined || at < 0) return;
        event.preventDefault();
        all[(at + step + all.length) % all.length]!.focus();
    };
    ensure();
    const changes = new MutationObserver(ensure);
    changes.observe(picture, { childList: true, subtree: true });
    picture.addEventListener("focusin", onFocus);
    picture.addEventListener("keydown", onKey);
    return () => {
        changes.disconnect();
        picture.removeEventListener("focusin", onFocus);
        picture.removeEventListener("keydown", onKey);
    };
}
