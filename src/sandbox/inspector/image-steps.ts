import { instructionOf } from "./instruction";
import type { ImageStep, Layer } from "./layers";

/** Instructions that can change files. */
const MAKES_FILES = /^(?:RUN|COPY|ADD|WORKDIR)\b/;

/**
 * `notes`: what the image's configuration says, first instruction first; `sizes`: of each, in bytes. Some builders put
 * all instructions of a stage into one layer and note it at the last of them, such as CMD. Then it belongs to the last
 * one that can have changed files.
 */
export function toSteps(
    notes: readonly { createdBy: string; empty: boolean }[],
    sizes: readonly number[],
    layers: readonly Layer[],
): ImageStep[] {
    const steps: ImageStep[] = notes.map(({ createdBy }) => ({
        instruction: instructionOf(createdBy),
        bytes: 0,
        layer: undefined,
        together: 0,
    }));
    const left = [...layers];
    let from = 0;
    notes.forEach(({ empty }, at) => {
        const layer = empty ? undefined : left.shift();
        if (!layer) return;
        const makers = steps.slice(from, at + 1).filter(({ instruction }) => MAKES_FILES.test(instruction));
        const maker = makers.at(-1) ?? steps[at]!;
        Object.assign(maker, { bytes: sizes[at] ?? 0, layer, together: Math.max(1, makers.length) });
        from = at + 1;
    });
    // an image may come without a word about its layers
    return [...steps, ...left.map(layer => ({ instruction: "", bytes: 0, layer, together: 1 }))];
}

/** Whether the instruction's files are in the layer of a later one. */
export const isInLaterLayer = ({ instruction, layer }: ImageStep): boolean =>
    layer === undefined && MAKES_FILES.test(instruction);
