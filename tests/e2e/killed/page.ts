/** Keeps one point after the other, and reports each. First it reports what an earlier page has left, and whether it is whole. */
import { browserKeeping } from "../../../src/machine/emulator/worker/checkpoint-storage";
import { openPoints } from "../../../src/machine/emulator/checkpoints/browser-checkpoints";
import type { PackUse } from "../../../src/machine/emulator/checkpoints/draft";
import { KIND, sourceOf } from "../../../src/machine/emulator/checkpoints/source";
import type { StartWriter } from "../../../src/machine/emulator/worker/writer-link";
import { Writers } from "../../../src/machine/emulator/writers";

const PAGES = 300;
const PAGE_BYTES = 4096;

const report = (what: string, value: unknown) => fetch(`/${what}`, { method: "POST", body: JSON.stringify(value) });

async function found(): Promise<{ number: number; whole: boolean }[]> {
    const points = await openPoints();
    return Promise.all(
        (await points.list()).map(async ({ id, step }) => {
            try {
                await points.export(id); // reads every file of the point
                return { number: Number(step), whole: (await points.page(id)) === `page ${step}` };
            } catch {
                return { number: Number(step), whole: false };
            }
        }),
    );
}

function pages(): Uint8Array<ArrayBuffer> {
    const bytes = new Uint8Array(PAGES * PAGE_BYTES);
    for (let at = 0; at < bytes.length; at += 65_536) crypto.getRandomValues(bytes.subarray(at, at + 65_536));
    return bytes;
}

// this page also plays the VM's worker, so the request for a writer comes from itself
const writers = new Writers();
addEventListener("message", ({ data }: MessageEvent<StartWriter>) => writers.start(data));

const before = await found();
await report("found", before);
let packs: PackUse[] = [];
for (let number = Math.max(0, ...before.map(point => point.number)) + 1; ; number++) {
    const first = packs.length > 0 ? packs.at(-1)!.first + PAGES : 0;
    const written = await browserKeeping.write({
        label: { lesson: "a/b", step: String(number), reason: "latest" },
        page: `page ${number}`,
        image: "image",
        memory: 1,
        onSnapshot: true,
        state: {
            devices: new Uint8Array(1000),
            memory: Uint32Array.from({ length: PAGES }, (_, page) => sourceOf(KIND.stored, first + page)),
            disk: new Uint32Array(),
        },
        packs,
        contents: [pages()],
    });
    if (!written) throw new Error("a pack is gone");
    await report("kept", number);
    packs = [...packs, written.pack!].slice(-3);
}
