import type { Deb } from "../formats/deb-file";
import { unpack } from "../tree/tar";
import type { Tree } from "../tree/tree";
import { idsOf, shadowPasswords } from "./accounts";
import { DATABASE } from "./database";
import { installPackages } from "./install";

const DAY_SECONDS = 86_400;
/** Each with its major and minor number. */
const DEVICES = {
    console: [5, 1],
    full: [1, 7],
    null: [1, 3],
    ptmx: [5, 2],
    random: [1, 8],
    tty: [5, 0],
    urandom: [1, 9],
    zero: [1, 5],
} as const;
const EMPTY_FILES = {
    [`${DATABASE}/lock`]: 0o640,
    [`${DATABASE}/lock-frontend`]: 0o640,
    [`${DATABASE}/triggers/Lock`]: 0o600,
    [`${DATABASE}/triggers/Unincorp`]: 0o644,
    "/var/cache/apt/archives/lock": 0o640,
    "/var/lib/apt/lists/lock": 0o640,
    // no package counts as installed automatically, so `apt autoremove` removes none
    "/var/lib/apt/extended_states": 0o644,
};

/**
 * Makes a Debian system of `debs`, which include the essential packages. The tree holds nothing yet but dpkg's
 * configuration. `epoch`: the image's date, in seconds since 1970.
 */
export function bootstrap(tree: Tree, debs: readonly Deb[], epoch: number): void {
    const named = (name: string): Deb => {
        const deb = debs.find(one => one.name === name);
        if (!deb) throw new Error(`a Debian system needs the package ${name}`);
        return deb;
    };
    // every package takes for granted that /bin, /lib and /sbin lead into /usr, and that there are users
    unpack(
        named("base-files").entries.filter(({ path }) => /^(\/usr)?\/(bin|lib|sbin)$/.test(path)),
        tree,
    );
    const accounts = unpack(named("base-passwd").entries);
    for (const name of ["passwd", "group"])
        tree.write(`/etc/${name}`, accounts.read(`/usr/share/base-passwd/${name}.master`));
    shadowPasswords(tree, Math.floor(epoch / DAY_SECONDS));

    installPackages(tree, debs);
    tree.copy(`${DATABASE}/arch-native`, `${DATABASE}/arch`);
    tree.write(`${DATABASE}/info/format`, "1\n");
    for (const [path, mode] of Object.entries(EMPTY_FILES)) tree.write(path, "", { mode });
    for (const folder of ["/var/cache/apt/archives/partial", "/var/lib/apt/lists/partial"])
        tree.mkdir(folder, { mode: 0o700, uid: idsOf(tree, "_apt").uid });
    tree.write("/etc/fstab", "# UNCONFIGURED FSTAB FOR BASE SYSTEM\n");
    addDevices(tree);
}

function addDevices(tree: Tree): void {
    for (const [name, [major, minor]] of Object.entries(DEVICES))
        tree.put(`/dev/${name}`, { kind: "character", mode: 0o666, uid: 0, gid: 0, major, minor });
    tree.symlink("/dev/fd", "/proc/self/fd");
    ["stdin", "stdout", "stderr"].forEach((name, number) => tree.symlink(`/dev/${name}`, `/proc/self/fd/${number}`));
    tree.mkdir("/dev/pts");
    tree.mkdir("/dev/shm");
}
