/** Whether the image gets the tuned kernel and Drydock's BusyBox, or keeps Debian's prebuilt ones. */
import { DrydockError } from "../../shared/errors";
import { compiledIn } from "../../image/builder/pipeline";
import { compilableHere, missingCompilers } from "../../image/builder/stage-runner/host-packages";
import { COMPILED_PARTS, type CompiledPart } from "../../image/builder/stages/inputs";
import type { BuiltImage } from "../../image/store/current-image";

const NAMES = { kernel: "kernel", busybox: "BusyBox" };
const COSTS = { kernel: "is slower and uses more CPU when idle", busybox: "has fewer commands" };

/** "kernel and BusyBox" */
export const partNames = (parts: readonly CompiledPart[]): string => parts.map(part => NAMES[part]).join(" and ");

/** What DRYDOCK_COMPILE allows. Throws "cli.usage". */
export function allowedParts(): CompiledPart[] {
    const setting = process.env.DRYDOCK_COMPILE;
    if (!setting) return [...COMPILED_PARTS];
    const words = setting === "none" ? [] : setting.split(",").map(word => word.trim());
    if (!words.every(word => COMPILED_PARTS.some(part => part === word)))
        throw new DrydockError(
            "cli.usage",
            `DRYDOCK_COMPILE cannot be "${setting}".`,
            "Set it to none, kernel, busybox or kernel,busybox.",
        );
    return COMPILED_PARTS.filter(part => words.includes(part));
}

/** Those of `wanted` that this computer can and may compile. Throws "cli.usage". */
export function compilable(wanted: readonly CompiledPart[] = COMPILED_PARTS): CompiledPart[] {
    const allowed = allowedParts().filter(part => wanted.includes(part));
    return allowed.length === 0 ? [] : compilableHere().filter(part => allowed.includes(part));
}

/** The parts of which `image` has Debian's. */
export async function prebuiltIn(image: BuiltImage): Promise<CompiledPart[]> {
    const compiled = await compiledIn(image);
    return COMPILED_PARTS.filter(part => !compiled.has(part));
}

/** What `image` lacks of what can be compiled here. Without an image, all of that. */
export async function dueToCompile(image: BuiltImage | undefined): Promise<CompiledPart[]> {
    const prebuilt = image ? await prebuiltIn(image) : COMPILED_PARTS;
    return prebuilt.length === 0 ? [] : compilable(prebuilt);
}

/** Why the image keeps Debian's `parts`, and how to change that. undefined if there are none. */
export function whyPrebuilt(parts: readonly CompiledPart[]): string | undefined {
    if (parts.length === 0) return undefined;
    const costs = parts.map(part => `Debian's ${NAMES[part]}, which ${COSTS[part]}`).join(", and ");
    return `The VM image has ${costs}. ${wayToCompile(parts)}`;
}

function wayToCompile(parts: readonly CompiledPart[]): string {
    const allowed = allowedParts().filter(part => parts.includes(part));
    if (allowed.length === 0) return `DRYDOCK_COMPILE=${process.env.DRYDOCK_COMPILE} leaves out Drydock's own.`;
    const missing = missingCompilers(allowed);
    if (!missing) return "`npm run drydock -- image build core` compiles Drydock's own.";
    const lack = missing.programs.length > 0 ? `Compiling Drydock's own needs ${missing.programs.join(", ")}. ` : "";
    return lack + missing.advice;
}

/** For an image that many students will use. */
export async function warnOfPrebuilt(image: BuiltImage): Promise<void> {
    const why = whyPrebuilt(await prebuiltIn(image));
    if (why) console.error(`${why}`);
}
