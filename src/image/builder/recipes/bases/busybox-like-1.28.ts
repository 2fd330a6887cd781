import { readDeb } from "../../formats/deb-file";
import { copyFiles } from "../../hub/copy";
import { unpack } from "../../tree/tar";
import { Tree } from "../../tree/tree";
import { byDrydock, type PlanRecipe } from "../recipe";

const SHELL = "/usr/lib/drydock/busybox";
const LIBRARIES = "/usr/lib/x86_64-linux-gnu";

/** The shell is that of Debian's dynamic build: busybox-static's would run its own nslookup, whatever is in PATH. */
export const likeBusybox128: PlanRecipe = inputs => {
    const { tools, guest } = inputs.lock.debian;
    const versions = { busybox: tools.busybox!, libc6: guest.libc6! };
    return {
        code: import.meta.filename,
        description: byDrydock("BusyBox 1.37 with an nslookup that behaves like that of 1.28"),
        inputs: [JSON.stringify(versions)],
        async run(build) {
            const { root } = build;
            copyFiles(build, { nslookup: "/bin/" });
            const debs = new Tree();
            for (const file of await (await inputs.debian()).files(versions))
                unpack((await readDeb(file)).entries, debs);
            root.copy("/usr/bin/busybox", SHELL, debs);
            for (const name of ["libc.so.6", "libresolv.so.2"])
                root.copy(`${LIBRARIES}/${name}`, `${LIBRARIES}/${name}`, debs);
            root.copy(`${LIBRARIES}/ld-linux-x86-64.so.2`, "/lib64/ld-linux-x86-64.so.2", debs);
            root.copy("/usr/share/doc/libc6/copyright", "/usr/share/doc/libc6/copyright", debs);
            for (const name of ["sh", "ash"]) root.symlink(`/bin/${name}`, SHELL);
        },
    };
};
