/** A module that one machine's run gave, in other machines. */
import { pathToFileURL } from "node:url";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { addModule } from "../../src/image/builder/linked/add-module";
import type { ShippedModule } from "../../src/machine/image/image";
import { imageVariants } from "./image-variants";
import { linkInto, ship } from "./linking";
import { startMachine, type StartedVm } from "./machine";

const AWK = ["awk", 'BEGIN { for (n = 1; n <= 20000; n++) sum += sqrt(n * n) / 4; printf "%.2f", sum }'];
const SUM = "50002500.00";

const variant = imageVariants();
let folder: string;
let module: ShippedModule;
/** The regions that the quick tier makes for the program. */
let translated: number;

const start = (records = false) => startMachine({ image: { base: pathToFileURL(`${folder}/`).href }, records });

async function runAwk({ agent, machine }: StartedVm): Promise<number> {
    const before = await machine.statistics();
    expect((await agent.exec(AWK)).stdout).toBe(SUM);
    return (await machine.statistics()).translations - before.translations;
}

async function startWith(modules: ShippedModule[]): Promise<StartedVm> {
    await ship(folder, modules);
    const vm = await start();
    onTestFinished(() => vm.stop());
    return vm;
}

const installedIn = async ({ machine }: StartedVm) => (await machine.statistics()).modules;

beforeAll(async () => {
    folder = await variant(async manifest => ({ ...manifest, modules: [] }));
    const vm = await start(true);
    translated = await runAwk(vm);
    module = await linkInto(folder, vm.machine, "busybox").finally(() => vm.stop());
});

test("a lesson's image loads its module, whose code then runs in place of the quick tier's", async () => {
    const vm = await startWith([module]);
    await vm.machine.loadModules(["docker.io/library/busybox:1.37"]);
    expect(await installedIn(vm)).toEqual(["busybox"]);
    expect(await runAwk(vm)).toBeLessThan(0.75 * translated);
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
