import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect, test } from "vitest";

const CPU = resolve(import.meta.dirname, "../../../src/machine/cpu");

test("the CPU's version is the hash of its source; after a change, run this test with --update", async () => {
    const hash = createHash("sha256");
    const paths = readdirSync(CPU, { recursive: true, encoding: "utf8" }).map(path => path.replaceAll("\\", "/"));
    for (const path of paths.filter(one => one.endsWith(".ts") && one !== "linking/version.ts").sort())
        hash.update(`${path}\n${readFileSync(join(CPU, path), "utf8").replaceAll("\r", "")}`);
    await expect(
        "/** A linked module fits only the CPU that linked it. tests/unit/machine/cpu-version.test.ts writes this file. */\n" +
            `export const CPU_VERSION = "${hash.digest("hex").slice(0, 16)}";\n`,
    ).toMatchFileSnapshot(join(CPU, "linking/version.ts"));
});
