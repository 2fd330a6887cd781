/** Debian's C library as plain files on the host, where a compiler can read them: `include` and `lib`. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import type { Tree } from "../tree/tree";

const TRIPLE = "x86_64-linux-gnu";
export const LOADER = "ld-linux-x86-64.so.2";

/** Not libc.so, which is a linker script with the guest's paths. */
const LIBRARIES = [
    `/usr/lib/${TRIPLE}/crt*.o`,
    ...["libc.a", "libc_nonshared.a", "libc.so.6", LOADER].map(name => `/usr/lib/${TRIPLE}/${name}`),
    ...["crtbegin*.o", "crtend*.o", "libgcc.a", "libgcc_eh.a"].map(name => `/usr/lib/gcc/x86_64-linux-gnu/*/${name}`),
];

/** By their paths in the sysroot. Links are replaced by their targets' content, since the host may have no links. */
export function sysrootFiles(packages: Tree): Map<string, Buffer> {
    const files = new Map<string, Buffer>();
    const addHeaders = (from: string, to: string): void => {
        for (const name of packages.list(from)) {
            const node = packages.get(`${from}/${name}`, true);
            if (node?.kind === "file") files.set(`${to}/${name}`, node.data);
            // the kernel's package has a folder for each architecture
            else if (node?.kind === "folder" && !name.includes("-linux-"))
                addHeaders(`${from}/${name}`, `${to}/${name}`);
        }
    };
    addHeaders("/usr/include", "include");
    addHeaders(`/usr/include/${TRIPLE}`, "include");
    for (const path of LIBRARIES.flatMap(pattern => packages.glob(pattern)))
        files.set(`lib/${posix.basename(path)}`, packages.read(path));
    return withoutCaseTwins(files);
}

/** Netfilter has xt_MARK.h and xt_mark.h. Where the host ignores case one would replace the other, so all hosts get neither. */
function withoutCaseTwins(files: Map<string, Buffer>): Map<string, Buffer> {
    const counts = new Map<string, number>();
    for (const path of files.keys()) counts.set(path.toLowerCase(), (counts.get(path.toLowerCase()) ?? 0) + 1);
    return new Map([...files].filter(([path]) => counts.get(path.toLowerCase()) === 1));
}

/** Synchronous, which for 1,500 small files is several times faster. */
export function writeFiles(folder: string, files: ReadonlyMap<string, Buffer>): void {
    for (const [name, data] of files) {
        const path = join(folder, name);
        mkdirSync(dirname(path), { recursive: true });
        writeFileSync(path, data);
    }
}
