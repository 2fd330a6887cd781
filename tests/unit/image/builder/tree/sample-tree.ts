import { Tree } from "../../../../../src/image/builder/tree/tree";

export const LONG_NAME = `/deep/${"folder/".repeat(30)}${"n".repeat(200)}`;
/** cap_net_raw=ep, as ping has it. */
export const CAPABILITY = Buffer.from("0100000200200000000000000000000000000000", "hex");

/** One of everything that a root can hold. */
export function sampleTree() {
    const tree = new Tree();
    tree.write("/etc/empty", "");
    tree.write("/etc/Főtanúsítvány.crt", "not ASCII");
    tree.write("/usr/bin/su", Buffer.alloc(10_000, "su"), { mode: 0o4755 });
    tree.hardLink("/usr/bin/su-too", "/usr/bin/su");
    tree.write("/usr/bin/ping", "ping", { mode: 0o755, xattrs: { "security.capability": CAPABILITY } });
    tree.write(LONG_NAME, "long", { uid: 70_000, gid: 65_534 });
    tree.symlink("/bin", "usr/bin");
    tree.symlink("/far", LONG_NAME);
    tree.mkdir("/tmp", { mode: 0o1777 });
    tree.put("/dev/ptmx", { kind: "character", major: 5, minor: 300, mode: 0o666, uid: 0, gid: 5 });
    for (let number = 0; number < 500; number++) tree.write(`/many/file-${number}`, String(number));
    return tree;
}
