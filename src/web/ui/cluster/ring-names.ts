/** Names beside the positions of a ring, so placed that none covers another or leaves the picture. */
import { onCircle, WIDTH, type Point } from "./places";
import { shortened } from "./short-names";

export interface RingPosition {
    node: string;
    /** Its place on the circle, 0 to 1, clockwise from the top. */
    share: number;
    /** It keeps the chosen key, and has its name in any case. */
    chosen: boolean;
}

export interface RingName extends Point {
    text: string;
    anchor: "start" | "middle" | "end";
    chosen: boolean;
    /** The position that it names, if it had to move away from there. */
    movedFrom: Point | undefined;
}

/** Pixels. */
const CHOSEN_SIZE = 13;
const SIZE = 10;
const GAP = 13;

/** Width of an average character, as a share of the font's size. */
const CHARACTER = 0.6;

/** Where else a name may go, as shares of the circle: the nearest first. */
const TURNS = [0, ...Array.from({ length: 12 }, (_, step) => [(step + 1) / 60, -(step + 1) / 60]).flat()];

/** The other names are there only if all of them fit: some of many would say nothing. */
export function ringNames(positions: readonly RingPosition[], radius: number, centre: Point): RingName[] {
    const chosen: RingName[] = [];
    for (const position of positions.filter(one => one.chosen)) {
        const spots = TURNS.map(turn => nameAt(position, turn, radius, centre));
        chosen.push(spots.find(spot => isFree(spot, chosen)) ?? spots[0]!);
    }
    const all = [...chosen];
    for (const position of positions.filter(one => !one.chosen)) {
        const name = nameAt(position, 0, radius, centre);
        if (!isFree(name, all)) return chosen;
        all.push(name);
    }
    return all;
}

function nameAt({ node, share, chosen }: RingPosition, turn: number, radius: number, centre: Point): RingName {
    const { x, y } = onCircle(share + turn, radius + GAP, centre);
    const side = (x - centre.x) / (radius + GAP);
    const anchor = Math.abs(side) < 0.3 ? "middle" : side > 0 ? "start" : "end";
    const room = { start: WIDTH - x, middle: 2 * Math.min(x, WIDTH - x), end: x }[anchor];
    return {
        text: shortened(node, Math.floor(room / (CHARACTER * (chosen ? CHOSEN_SIZE : SIZE)))),
        x,
        y,
        anchor,
        chosen,
        movedFrom: turn === 0 ? undefined : onCircle(share, radius, centre),
    };
}

function isFree(name: RingName, others: readonly RingName[]): boolean {
    const box = boxOf(name);
    return others.map(boxOf).every(other => {
        const apart = Math.max(box.left - other.right, other.left - box.right);
        return apart >= 0 || Math.abs(box.y - other.y) >= (box.height + other.height) / 2;
    });
}

function boxOf({ text, x, y, anchor, chosen }: RingName) {
    const height = chosen ? CHOSEN_SIZE : SIZE;
    const width = text.length * CHARACTER * height;
    const left = { start: x, middle: x - width / 2, end: x - width }[anchor];
    return { left, right: left + width, y, height };
}
