/** A module that one machine's run gave, in other machines. */
import { pathToFileURL } from "node:url";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { addModule } from "../../src/image/builder/linked/add-module";
import type { RecordedPage } from "../../src/machine/cpu/linking/recorder";
import type { ShippedModule } from "../../src/machine/image/image";
import { imageVariants } from "./image-variants";
import { linkInto, ship } from "./linking";
import { startMachine, type StartedVm } from "./machine";

const AWK = ["awk", 'BEGIN { for (n = 1; n <= 60000; n++) sum += sqrt(n * n) / 4; printf "%.2f", sum }'];
const SUM = "450007500.00";

const variant = imageVariants();
let folder: string;
let module: ShippedModule;
/** What the quick tier has run without a module. */
let recording: RecordedPage[];

const start = () => startMachine({ image: { base: pathToFileURL(`${folder}/`).href }, records: true });

async function runAwk({ agent }: StartedVm): Promise<void> {
    expect((await agent.exec(AWK)).stdout).toBe(SUM);
}

/** The instructions that were counted in these pages. */
const runsIn = (pages: RecordedPage[]) =>
    pages.flatMap(({ runs }) => runs.filter((_, at) => at % 2 === 1)).reduce((sum, runs) => sum + runs, 0);

async function startWith(modules: ShippedModule[]): Promise<StartedVm> {
    await ship(folder, modules);
    const vm = await start();
    onTestFinished(() => vm.stop());
    return vm;
}

const installedIn = async ({ machine }: StartedVm) => (await machine.statistics()).modules;

beforeAll(async () => {
    folder = await variant(async manifest => ({ ...manifest, modules: [] }));
    const vm = await start();
    await runAwk(vm);
    recording = await vm.machine.takeRecording().finally(() => vm.stop());
    module = await linkInto(folder, recording, "busybox");
});

test("a lesson's image loads its module, whose code then runs in place of the quick tier's", async () => {
    const vm = await startWith([module]);
    await vm.machine.loadModules(["docker.io/library/busybox:1.37"]);
    expect(await installedIn(vm)).toEqual(["busybox"]);
    await runAwk(vm);
    // Only in awk's hottest page, since the kernel and Docker do a varying amount of work beside it.
    const hottest = recording.reduce((most, page) => (runsIn([page]) > runsIn([most]) ? page : most));
    const again = (await vm.machine.takeRecording()).filter(({ name }) => name === hottest.name);
    expect(runsIn(again)).toBeLessThan(0.1 * runsIn([hottest]));
});

test("a program loads its module while it runs", async () => {
    const vm = await startWith([module]);
    await vm.machine.loadModules([]);
    await runAwk(vm);
    await expect.poll(() => installedIn(vm)).toEqual(["busybox"]);
    await runAwk(vm);
});

test("the guest runs without a module that is missing, damaged, no module or of another CPU", async () => {
    const stored = (...bytes: number[]) =>
        addModule(
            folder,
            { module: Uint8Array.from(bytes), summary: { bytes: bytes.length, triggers: [] } },
            { name: `of-${bytes.length}-bytes`, images: ["busybox"], pack: "core" },
        );
    const unfit: Partial<ShippedModule>[] = [
        { file: { ...module.file, path: "files/gone" } },
        { file: { ...module.file, sha256: "0".repeat(64) } },
        await stored(1, 2, 3),
        // an empty module, which the linker has not made
        await stored(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0),
        { cpu: "another" },
    ];
    const vm = await startWith(unfit.map((change, index) => ({ ...module, name: `unfit ${index}`, ...change })));
    await vm.machine.loadModules(["busybox"]);
    await runAwk(vm);
    expect(await installedIn(vm)).toEqual([]);
});
