/**
 * Where everything is in the picture. A panel beside a terminal is narrow and high, so containers stand below each other and a network is
 * a line along them, as a bus is drawn: layouts in layers need three times the width, or text that nobody can read. Networks come in from
 * the left, volumes and folders lie on the right.
 *
 * All lengths are pixels. The heights of a card's lines are those in ContainerCard.svelte.
 */
import { linkKey, type ContainerThing, type Group, type Kind, type Thing } from "./things";

export interface Box {
    x: number;
    y: number;
    width: number;
    height: number;
}

export interface Place {
    /** Unique in the picture, which shows a thing in each group that uses it. */
    id: string;
    thing: Thing | ContainerThing;
    box: Box;
}

export interface Wire {
    id: string;
    /** Ids of places. */
    from: string;
    to: string;
    /** The key of the link. */
    key: string;
    kind: Kind;
    /** As in the attribute `d` of an SVG path. */
    path: string;
}

export interface Frame {
    project: string;
    box: Box;
}

export interface Arrangement {
    places: readonly Place[];
    wires: readonly Wire[];
    frames: readonly Frame[];
    height: number;
    /** Cards have one line each. */
    compact: boolean;
}

/** With more containers than this, each gets one line. */
const MANY = 12;

const MARGIN = 10;
const PADDING = 10;
const TITLE = 26;
const GAP = 10;
/** Between a lane and its neighbour, and between all lanes and the cards. */
const LANE = 12;
const LANES_AT_MOST = 72;
const PILL = 24;
const PILL_GAP = 5;
const CORNER = 7;
const COLUMN_AT_LEAST = 300;
const COLUMN_AT_MOST = 400;

/** A card: a line for the name, one for the image, one for each pair of network and mount, one for ports. */
export const card = { padding: 7, name: 20, line: 17, compact: 30 };

const linesOf = (links: Group["links"], key: string, side: readonly Thing[]) =>
    links.filter(({ container, other }) => container === key && side.some(thing => thing.key === other));

export const publishes = ({ container }: ContainerThing): boolean =>
    container.ports.some(({ hostPort }) => hostPort !== undefined);

function heightOf(thing: ContainerThing, lines: number, compact: boolean): number {
    if (compact) return card.compact;
    return 2 * card.padding + card.name + card.line * (1 + lines + (publishes(thing) ? 1 : 0));
}

/** Where the line for a network or mount meets the card. */
function joint(index: number, count: number, compact: boolean): number {
    if (compact) return card.compact / 2 + (index - (count - 1) / 2) * Math.min(5, 20 / count);
    return card.padding + card.name + card.line * (1.5 + index);
}

interface Column {
    x: number;
    width: number;
}

interface Arranged {
    places: Place[];
    wires: Wire[];
    height: number;
}

function arrangeGroup(group: Group, { x, width }: Column, top: number, compact: boolean): Arranged {
    const { project, containers, networks, storage, links } = group;
    const places: Place[] = [];
    const wires: Wire[] = [];
    const idOf = (thing: Thing) => `${project}/${thing.key}`;
    const joined = (thing: Thing) => links.some(({ other }) => other === thing.key);

    const spacing = (lanes: number) => Math.min(LANE, LANES_AT_MOST / Math.max(1, lanes));
    const left = x + PADDING;
    const right = x + width - PADDING;
    const leftLane = (index: number) => left + PILL / 2 + index * spacing(networks.length);
    const lying = storage.filter(joined);
    const rightLane = (index: number) => right - PILL / 2 - (lying.length - 1 - index) * spacing(lying.length);
    const cardLeft = networks.some(joined) ? leftLane(networks.length - 1) + LANE + CORNER : left;
    const cardRight = lying.length > 0 ? rightLane(0) - LANE - CORNER : right;

    let y = top + (project === "" ? 0 : TITLE);
    const bottoms = new Map<string, number>();
    for (const [index, thing] of networks.entries()) {
        const start = leftLane(index) - PILL / 2;
        places.push({ id: idOf(thing), thing, box: { x: start, y, width: right - start, height: PILL } });
        bottoms.set(thing.key, y + PILL);
        y += PILL + PILL_GAP;
    }
    if (networks.length > 0) y += GAP - PILL_GAP;

    /** Ends of lines that lead to storage, which is placed below all cards. */
    const hanging: { other: string; container: ContainerThing; at: number }[] = [];
    for (const thing of containers) {
        const inward = linesOf(links, thing.key, networks);
        const outward = linesOf(links, thing.key, storage);
        const height = heightOf(thing, Math.max(inward.length, outward.length), compact);
        places.push({ id: idOf(thing), thing, box: { x: cardLeft, y, width: cardRight - cardLeft, height } });
        for (const [index, link] of inward.entries()) {
            const lane = leftLane(networks.findIndex(({ key }) => key === link.other));
            const at = y + joint(index, inward.length, compact);
            wires.push({
                id: `${project}/${linkKey(link)}`,
                from: `${project}/${link.other}`,
                to: idOf(thing),
                key: linkKey(link),
                kind: "network",
                path: `M${lane} ${bottoms.get(link.other)!}V${at - CORNER}q0 ${CORNER} ${CORNER} ${CORNER}H${cardLeft}`,
            });
        }
        for (const [index, link] of outward.entries())
            hanging.push({ other: link.other, container: thing, at: y + joint(index, outward.length, compact) });
        y += height + (compact ? PILL_GAP : GAP);
    }

    for (const thing of [...lying, ...storage.filter(thing => !joined(thing))]) {
        const index = lying.indexOf(thing);
        const end = index < 0 ? right : rightLane(index) + PILL / 2;
        places.push({ id: idOf(thing), thing, box: { x: left, y, width: end - left, height: PILL } });
        for (const { container, at } of hanging.filter(({ other }) => other === thing.key)) {
            const key = linkKey({ container: container.key, other: thing.key });
            const lane = rightLane(index);
            wires.push({
                id: `${project}/${key}`,
                from: idOf(container),
                to: idOf(thing),
                key,
                kind: thing.kind,
                path: `M${cardRight} ${at}H${lane - CORNER}q${CORNER} 0 ${CORNER} ${CORNER}V${y}`,
            });
        }
        y += PILL + PILL_GAP;
    }
    if (storage.length > 0) y += GAP - PILL_GAP;
    return { places, wires, height: y - top };
}

/** Groups in as many columns as the width has room for, each below the shortest column so far. */
export function arrange(groups: readonly Group[], width: number): Arrangement {
    const compact = groups.reduce((sum, { containers }) => sum + containers.length, 0) > MANY;
    const room = Math.max(1, width - MARGIN);
    const count = Math.max(1, Math.min(groups.length, Math.floor(room / (COLUMN_AT_LEAST + MARGIN))));
    const columnWidth = Math.min(COLUMN_AT_MOST, room / count - MARGIN);
    const start = (width - count * (columnWidth + MARGIN) + MARGIN) / 2;
    const heights = Array.from({ length: count }, () => MARGIN);

    const places: Place[] = [];
    const wires: Wire[] = [];
    const frames: Frame[] = [];
    for (const group of groups) {
        const column = heights.indexOf(Math.min(...heights));
        const top = heights[column]!;
        const x = start + column * (columnWidth + MARGIN);
        const arranged = arrangeGroup(group, { x, width: columnWidth }, top, compact);
        places.push(...arranged.places);
        wires.push(...arranged.wires);
        if (group.project !== "")
            frames.push({ project: group.project, box: { x, y: top, width: columnWidth, height: arranged.height } });
        heights[column] = top + arranged.height + MARGIN;
    }
    return { places, wires, frames, height: Math.max(...heights), compact };
}
