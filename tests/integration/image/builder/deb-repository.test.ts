import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { withNeeds, withoutByteCompiling } from "../../../../src/image/builder/formats/deb-file";

const control =
    "Package: nano\nVersion: 2:8.4-1\nArchitecture: i386\nMaintainer: Somebody <s@example.com>\nInstalled-Size: 7\nDepends: libc6 (>= 2.41),\n libtinfo6\nHomepage: https://nano-editor.org\nDescription: small editor\n It edits.\n .\n And more.\n";

describe("a .deb file", () => {
    test("a package's needs are replaced, and the archive around them stays valid", () => {
        const folder = mkdtempSync(join(tmpdir(), "drydock-deb-test-"));
        try {
            writeFileSync(join(folder, "control"), control);
            writeFileSync(join(folder, "md5sums"), "0  a\n");
            const tar = execFileSync("tar", ["-C", folder, "-c", "./md5sums", "./control"]);
            const read = (name: string, input: Buffer) =>
                execFileSync("tar", ["-x", "-O", name], { input, encoding: "utf8" });
            const needs = { nano: Array.from({ length: 60 }, (_, index) => `package-${index}`) };
            const changed = withNeeds(tar, needs);
            expect(read("./control", changed)).toBe(
                control.replace("libc6 (>= 2.41),\n libtinfo6", needs.nano.join(", ")),
            );
            expect(read("./md5sums", changed)).toBe("0  a\n");
            expect(withNeeds(tar, { vim: ["libc6"] })).toEqual(tar);
        } finally {
            rmSync(folder, { recursive: true });
        }
    });

    test("Python's packages do not compile the library when they are set up; all else stays", () => {
        const folder = mkdtempSync(join(tmpdir(), "drydock-deb-test-"));
        try {
            const script = `#!/bin/sh
set -e
files=a.py
/usr/bin/python3.13 -E -S /usr/lib/python3.13/py_compile.py $files
/usr/bin/python3.13 -c 'print(1)' || true
echo done
`;
            writeFileSync(join(folder, "postinst"), script);
            const tar = execFileSync("tar", ["-C", folder, "-c", "postinst"]);
            const changed = withoutByteCompiling(tar);
            const postinst = execFileSync("tar", ["-x", "-O", "postinst"], { input: changed, encoding: "utf8" });
            const lines = script.split("\n");
            expect(postinst.split("\n").filter((line, index) => line !== lines[index])).toEqual([
                expect.stringMatching(/^: +\/usr\/lib\/python3\.13\/py_compile\.py \$files$/),
            ]);
            expect(withoutByteCompiling(changed)).toEqual(changed);
        } finally {
            rmSync(folder, { recursive: true });
        }
    });
});
