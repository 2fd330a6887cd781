// @debian xz-utils
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { unpackKernel } from "../../../../src/image/builder/stages/kernel/kernel-source";

test("unpacking skips the sources that x86 does not compile, and no file that kconfig or make reads", async () => {
    const needed = [
        "arch/x86/kernel/setup.c",
        "arch/x86/boot/header.S",
        "arch/arm/crypto/Kconfig",
        "Documentation/Kconfig",
        "drivers/gpu/drm/Makefile",
        "drivers/scsi/sd.c",
        "drivers/net/vxlan/vxlan_core.c",
        "include/sound/core.h",
        "tools/arch/x86/include/asm/insn.h",
    ];
    const skipped = [
        "arch/arm/kernel/setup.c",
        "arch/arm64/boot/dts/board.dts",
        "Documentation/networking/vxlan.rst",
        "drivers/gpu/drm/amd/registers.h",
        "drivers/scsi/lpfc/lpfc_init.c",
    ];
    const work = mkdtempSync(join(tmpdir(), "drydock-kernel-"));
    onTestFinished(() => rmSync(work, { recursive: true }));
    const write = (path: string, content: string): void => {
        mkdirSync(dirname(join(work, path)), { recursive: true, mode: 0o755 });
        writeFileSync(join(work, path), content);
    };
    for (const path of [...needed, ...skipped]) write(`source/linux-source-6.12/${path}`, "");
    write(
        "deb/DEBIAN/control",
        "Package: linux-source-6.12\nVersion: 1\nArchitecture: all\nMaintainer: m\nDescription: d\n",
    );
    write("deb/usr/src/linux-patch-6.12-rt.patch.xz", "");
    const options = { cwd: work, stdio: "pipe" } as const;
    execFileSync("tar", ["-cJf", "deb/usr/src/linux-source-6.12.tar.xz", "-C", "source", "linux-source-6.12"], options);
    execFileSync("dpkg-deb", ["--build", "deb", "linux-source-6.12_1_all.deb"], options);

    const tree = await unpackKernel(join(work, "linux-source-6.12_1_all.deb"), work, { log: join(work, "log") });
    expect([...needed, ...skipped].filter(path => existsSync(join(tree, path)))).toEqual(needed);
});
