import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { checkKernelConfig, unpackKernel } from "../../../../src/image/builder/stages/kernel/kernel-source";

test("options that kconfig applied pass, whether it lists those that are off or not", () => {
    const requested = '# CONFIG_COMMENT=y\nCONFIG_A=y\nCONFIG_B=n\nCONFIG_C=n\nCONFIG_NAME="-v86"\n';
    const resulting = 'CONFIG_A=y\n# CONFIG_B is not set\nCONFIG_NAME="-v86"\nCONFIG_SELECTED=y\n';
    expect(() => checkKernelConfig(requested, resulting)).not.toThrow();
});

test("each option that kconfig dropped, forced or changed is named", () => {
    const requested = "CONFIG_GONE=y\nCONFIG_UNMET=y\nCONFIG_FORCED=n\nCONFIG_SHIFT=16\nCONFIG_FINE=y\n";
    const resulting = "# CONFIG_UNMET is not set\nCONFIG_FORCED=y\nCONFIG_SHIFT=17\nCONFIG_FINE=y\n";
    expect(() => checkKernelConfig(requested, resulting)).toThrow(
        [
            "kernel.config:",
            "  CONFIG_GONE=y (it is not set)",
            "  CONFIG_UNMET=y (it is not set)",
            "  CONFIG_FORCED=n (it is y)",
            "  CONFIG_SHIFT=16 (it is 17)",
        ].join("\n"),
    );
});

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
    write("deb/DEBIAN/control", "Package: linux\nVersion: 1\nArchitecture: all\nMaintainer: m\nDescription: d\n");
    write("deb/usr/src/linux-patch-6.12-rt.patch.xz", "");
    const options = { cwd: work, stdio: "pipe" } as const;
    execFileSync("tar", ["-cJf", "deb/usr/src/linux-source-6.12.tar.xz", "-C", "source", "linux-source-6.12"], options);
    execFileSync("dpkg-deb", ["--build", "deb", "linux-source-6.12_1_all.deb"], options);

    const tree = await unpackKernel(join(work, "linux-source-6.12_1_all.deb"), { log: join(work, "log") });
    expect([...needed, ...skipped].filter(path => existsSync(join(tree, path)))).toEqual(needed);
});
