import { expect, test } from "vitest";
import { appletsOf } from "../../../../src/image/builder/stages/busybox";
import { sysrootFiles } from "../../../../src/image/builder/toolchain/sysroot";
import { Tree } from "../../../../src/image/builder/tree/tree";

test("the sysroot has the guest's headers and libraries as plain files that fit any file system", () => {
    const tree = new Tree();
    for (const path of [
        "include/stdio.h",
        "include/linux/netfilter/xt_MARK.h",
        "include/linux/netfilter/xt_mark.h",
        "include/aarch64-linux-gnu/asm/types.h",
        "lib/linux/uapi/x86/asm/types.h",
        "lib/x86_64-linux-gnu/libc.a",
        "lib/gcc/x86_64-linux-gnu/14/libgcc.a",
        "lib/gcc/x86_64-linux-gnu/14/libasan.a",
    ])
        tree.write(`/usr/${path}`, path);
    tree.symlink("/usr/include/x86_64-linux-gnu/asm/types.h", "../../../lib/linux/uapi/x86/asm/types.h");
    expect(Object.fromEntries([...sysrootFiles(tree)].map(([path, data]) => [path, data.toString()]))).toEqual({
        "include/stdio.h": "include/stdio.h",
        "include/asm/types.h": "lib/linux/uapi/x86/asm/types.h",
        "lib/libc.a": "lib/x86_64-linux-gnu/libc.a",
        "lib/libgcc.a": "lib/gcc/x86_64-linux-gnu/14/libgcc.a",
    });
});

test("BusyBox's applets are read from its table", () => {
    const program = Buffer.from("\x7fELF\0usage\0[\0[[\0ash\0mkfs.vfat\0sh\0\0other\0");
    expect(appletsOf(program)).toEqual(["[", "[[", "ash", "mkfs.vfat", "sh"]);
});

test.each(["no table", "[\0[[\0ash\0\0sh\0\0", "[\0[[\0sh\0other\0\0", "[\0[[\0sh\0some text\0\0"])(
    "%j is not taken for BusyBox's table",
    bytes => expect(() => appletsOf(Buffer.from(bytes))).toThrow("table of applets"),
);
