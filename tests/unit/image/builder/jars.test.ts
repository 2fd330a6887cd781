import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { fetchJars, resolveJars } from "../../../../src/image/builder/pins/jars";
import { readLock, readWishes } from "../../../../src/image/builder/pins/lock";

const served = vi.hoisted(() => ({ content: "" }));
vi.mock("../../../../src/shared/node/debian-packages", () => ({ findProgram: () => "mvn" }));
vi.mock("../../../../src/image/builder/stage-runner/program", () => ({
    async run(_program: string, _argv: string[], { cwd }: { cwd: string }) {
        const folder = join(cwd, "target/dependency/org/shop/cart/1.0");
        mkdirSync(folder, { recursive: true });
        writeFileSync(join(folder, "cart-1.0.jar"), served.content);
        writeFileSync(join(folder, "cart-1.0-linux-x86.jar"), `native, ${served.content}`);
    },
}));

test("a jar is taken only with the content that was pinned", async () => {
    const folder = mkdtempSync(join(tmpdir(), "drydock-jars-test-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const context = { log: "" };
    served.content = "released";
    const pins = await resolveJars({ artifacts: ["org.shop:cart:1.0"], without: [] }, context);
    expect(Object.keys(pins)).toEqual(["org.shop:cart:1.0:linux-x86", "org.shop:cart:1.0"]);

    served.content = "altered";
    await expect(fetchJars(pins, folder, context)).rejects.toMatchObject({ code: "image.jar-damaged" });
    expect(readdirSync(folder)).toEqual([]);
    served.content = "released";
    await fetchJars(pins, folder, context);
    expect(readdirSync(folder)).toEqual(["cart-1.0-linux-x86.jar", "cart-1.0.jar"]);
});

test("the lock has every jar that is wanted", async () => {
    const [lock, { jars }] = await Promise.all([readLock(), readWishes()]);
    for (const [folder, { artifacts }] of Object.entries(jars))
        expect(Object.keys(lock.jars![folder]!)).toEqual(expect.arrayContaining(artifacts));
});
