// @debian python3-pip
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { resolveWheels } from "../../../../src/image/builder/pins/wheels";
import { wheel } from "../../../unit/sandbox/internet/package-indexes/wheels";

test("pip chooses dependencies for the guest's Python and CPU, not for the host's", { timeout: 120_000 }, async () => {
    const folder = mkdtempSync(join(tmpdir(), "drydock-markers-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    // no host has Python 3.99
    const markers = {
        for_new_python: 'python_version >= "3.99"',
        for_old_python: 'python_full_version < "3.99"',
        for_x86_64: 'sys_platform == "linux" and platform_machine == "x86_64"',
        for_others: 'platform_machine != "x86_64"',
    };
    const requires = Object.entries(markers).map(([name, marker]) => `${name}; ${marker}`);
    const wheels = [wheel("tool", "1", { requires }), ...Object.keys(markers).map(name => wheel(name, "1"))];
    for (const { filename, bytes } of wheels) writeFileSync(join(folder, filename), bytes);

    const requirements = ["--no-index", "--find-links", folder, "tool"];
    const pinned = await resolveWheels({ python: "3.99", requirements }, { log: join(folder, "log") });
    expect(pinned.map(({ filename }) => filename.split("-")[0])).toEqual(["for_new_python", "for_x86_64", "tool"]);
});
