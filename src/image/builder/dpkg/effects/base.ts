/** The packages of the smallest Debian system. */
import { posix } from "node:path";
import type { Tree } from "../../tree/tree";
import { groupId } from "../accounts";
import { scriptAlternatives } from "../alternatives";
import { DATABASE } from "../database";
import { divert } from "../diversions";
import { nothing, type Effects } from "../effect";
import { joinLines, readLines } from "../lines";
import { configurePam } from "./pam";

const LOADER = "/lib64/ld-linux-x86-64.so.2";

const FROM_BASE_FILES = {
    "dot.profile": "/root/.profile",
    "dot.bashrc": "/root/.bashrc",
    profile: "/etc/profile",
    motd: "/etc/motd",
    "info.dir": "/usr/share/info/dir",
};
const LOCAL_FOLDERS = ["bin", "etc", "games", "include", "lib", "libexec", "sbin", "share/man", "src"];

function setUpFolders(tree: Tree): void {
    for (const [name, path] of Object.entries(FROM_BASE_FILES)) tree.copy(`/usr/share/base-files/${name}`, path);
    for (const path of ["/mnt", "/srv", "/opt", "/etc/opt", "/var/opt", "/media"]) tree.mkdir(path);
    for (const name of LOCAL_FOLDERS) tree.mkdir(`/usr/local/${name}`);
    tree.mkdir("/var/mail", { mode: 0o2775, gid: groupId(tree, "mail") });
    tree.mkdir("/run/lock", { mode: 0o1777 });
    tree.symlink("/etc/dpkg/origins/default", "debian");
    tree.symlink("/usr/local/man", "share/man");
    tree.symlink("/var/spool/mail", "../mail");
    tree.symlink("/var/run", "/run");
    tree.symlink("/var/lock", "/run/lock");
    for (const [name, mode] of Object.entries({ wtmp: 0o664, btmp: 0o660, lastlog: 0o664 }))
        tree.write(`/var/log/${name}`, "", { mode, gid: groupId(tree, "utmp") });
}

/** Like `update-shells`: each shell also by its path without links. */
function listShells(tree: Tree): void {
    const lines = ["/usr/share/debianutils/shells", ...tree.glob("/usr/share/debianutils/shells.d/*")].flatMap(path =>
        readLines(tree, path),
    );
    const shells = lines
        .filter(line => line.startsWith("/"))
        .flatMap(shell => [shell, posix.join(tree.resolve(posix.dirname(shell)), posix.basename(shell))]);
    tree.write("/etc/shells", joinLines([...lines.filter(line => line.startsWith("#")), ...new Set(shells)]));
    tree.write("/var/lib/shells.state", joinLines([...new Set(shells)]));
}

export const baseEffects: Effects = {
    apt: nothing,
    "base-files": {
        preinst(tree) {
            for (const name of ["lib32", "libo32", "libx32"])
                divert(tree, `/${name}`, `/.${name}.usr-is-merged`, "base-files");
        },
        postinst: setUpFolders,
    },
    // /etc/passwd and /etc/group are there before any package is: see ../bootstrap.ts
    "base-passwd"(tree) {
        for (const name of ["subuid", "subgid"]) tree.write(`/etc/${name}`, "");
    },
    passwd: nothing,
    bash: scriptAlternatives,
    dash: nothing,
    debconf: nothing,
    "debian-archive-keyring": nothing,
    debianutils(tree, deb) {
        listShells(tree);
        scriptAlternatives(tree, deb);
    },
    dpkg: (tree, deb) => tree.write(`${DATABASE}/arch-native`, `${deb.control.get("Architecture")!}\n`),
    gzip: nothing,
    "init-system-helpers": nothing,
    "libc-bin": tree => tree.copy("/usr/share/libc-bin/nsswitch.conf", "/etc/nsswitch.conf"),
    libc6: { preinst: tree => divert(tree, LOADER, `${LOADER}.usr-is-merged`, "libc6") },
    "libpam-modules"(tree) {
        tree.write("/etc/security/opasswd", "", { mode: 0o600 });
        tree.write("/etc/environment", "");
    },
    "libpam-runtime": configurePam,
    libpam0g: nothing,
    libselinux1: nothing,
    "login.defs": nothing,
    tar: scriptAlternatives,
    tzdata: tree => tree.symlink("/etc/localtime", "/usr/share/zoneinfo/Etc/UTC"),
    "util-linux": scriptAlternatives,
};
