/**
 * Chooses the instructions of a region: those that are not cold and that its entry reaches within its page, up to
 * indirect jumps, returns and other regions.
 * Orders them for WebAssembly's structured control flow.
 */
import type { Decoded } from "../decoder/read-instruction";
import { Flow } from "../instruction";
import { PAGE_BYTES } from "../layout";

/** Instructions. Engines optimise a function as a whole, in more than linear time. */
const REGION_SIZE_LIMIT = 200;

/** Offsets are within the page. */
export interface PageReader {
    /** Undefined for an instruction that only the interpreter can run. */
    decode(offset: number): Decoded | undefined;
    /** How often it has run, or in the quick tier been interpreted, up to a limit. */
    runs(offset: number): number;
    isCold(offset: number): boolean;
    isEntry(offset: number): boolean;
}

export const isInPage = (offset: number): boolean => offset >= 0 && offset < PAGE_BYTES;

export interface Edge {
    /** It may lie outside the page. */
    offset: number;
    /** Absent if the edge leaves the region. */
    node?: Node;
}

export interface Node extends Decoded {
    offset: number;
    /** For a conditional instruction, the edge for a true condition is the first. */
    edges: Edge[];
    /** In reverse postorder. An edge to a node that is not later closes a loop. */
    position: number;
    dominator?: Node;
    forwardEdgesIn: number;
    isLoopHeader: boolean;
    /** The nodes with several forward edges that this one immediately dominates, in order. */
    merges: Node[];
}

export function successors({ definition, fields, length }: Decoded, offset: number): number[] {
    const next = offset + length;
    switch (definition.flow) {
        case Flow.Next:
        case Flow.Call:
            return [next];
        case Flow.Jump:
            return [next + fields.immediate.immediate];
        case Flow.Branch:
            return [next + fields.immediate.immediate, next];
        case Flow.Repeat:
            return [offset, next];
        case Flow.Indirect:
            return [];
    }
}

/** Returns the nodes in order, or none if the entry cannot be translated. */
export function buildRegion(page: PageReader, entry: number): Node[] {
    const nodes = new Map<number, Node>();
    const postorder: Node[] = [];
    function visit(offset: number): Node | undefined {
        const known = nodes.get(offset);
        if (known || !isInPage(offset) || nodes.size >= REGION_SIZE_LIMIT) return known;
        if (offset !== entry && (page.isCold(offset) || page.isEntry(offset))) return undefined;
        const instruction = page.decode(offset);
        if (!instruction) return undefined;
        const { definition, form, fields, length } = instruction;
        const edges = successors(instruction, offset).map((to): Edge => ({ offset: to, node: undefined }));
        const node: Node = {
            definition,
            form,
            fields,
            length,
            offset,
            edges,
            position: 0,
            dominator: undefined,
            forwardEdgesIn: 0,
            isLoopHeader: false,
            merges: [],
        };
        nodes.set(offset, node);
        // the hotter path first, in case the limit is reached
        const isSecondHotter = edges.length === 2 && page.runs(edges[1]!.offset) >= page.runs(edges[0]!.offset);
        for (const edge of isSecondHotter ? edges.toReversed() : edges) edge.node = visit(edge.offset);
        postorder.push(node);
        return node;
    }
    visit(entry);
    const order = postorder.reverse();
    order.forEach((node, position) => (node.position = position));
    findLoopsAndMerges(order);
    return order;
}

function commonDominator(one: Node, other: Node): Node {
    while (one !== other) {
        if (one.position > other.position) one = one.dominator!;
        else other = other.dominator!;
    }
    return one;
}

function findLoopsAndMerges(order: readonly Node[]): void {
    for (const node of order) {
        if (node.forwardEdgesIn > 1) node.dominator!.merges.push(node);
        for (const edge of node.edges) {
            const to = edge.node;
            if (!to) continue;
            if (to.position > node.position) {
                to.dominator = to.dominator ? commonDominator(to.dominator, node) : node;
                to.forwardEdgesIn++;
            } else if (commonDominator(to, node) === to) to.isLoopHeader = true;
            // WebAssembly has no loop with two entries
            else edge.node = undefined;
        }
    }
}
