/** The packages that the guest has beyond the base, and those that many container images share. */
import { addGroup } from "../accounts";
import { scriptAlternatives } from "../alternatives";
import { trustDebiansAuthorities } from "../authorities";
import { movedLibrary } from "../diversions";
import { nothing, type Effects } from "../effect";
import { joinLines } from "../lines";

const HOSTS = [
    "127.0.0.1\tlocalhost",
    "::1\t\tlocalhost ip6-localhost ip6-loopback",
    "ff02::1\t\tip6-allnodes",
    "ff02::2\t\tip6-allrouters",
    "",
];
const NETWORKS = ["default\t\t0.0.0.0", "loopback\t127.0.0.0", "link-local\t169.254.0.0", ""];

export const commonEffects: Effects = {
    adduser: nothing,
    binutils: nothing,
    "ca-certificates": trustDebiansAuthorities,
    cpp: scriptAlternatives,
    "docker.io"(tree) {
        // systemd-sysusers counts down from 999, and locks a password in its own way
        addGroup(tree, "docker", { id: 999 });
        tree.edit("/etc/gshadow", text => text.replace(/^docker:!:/m, "docker:!*:"));
    },
    "g++": scriptAlternatives,
    gcc: scriptAlternatives,
    git: nothing,
    iproute2: nothing,
    iptables: scriptAlternatives,
    less: scriptAlternatives,
    libgcrypt20: nothing,
    "libgssapi-krb5-2": nothing,
    libreadline8t64: movedLibrary,
    libtirpc3t64: movedLibrary,
    nano: scriptAlternatives,
    netbase(tree) {
        if (!tree.has("/etc/hosts")) tree.write("/etc/hosts", joinLines(HOSTS));
        tree.write("/etc/networks", joinLines(NETWORKS));
    },
    openssl: nothing,
    perl: nothing,
    procps: nothing,
    "readline-common": tree => tree.copy("/usr/share/readline/inputrc", "/etc/inputrc"),
    ucf(tree) {
        for (const name of ["hashfile", "registry"]) tree.append(`/var/lib/ucf/${name}`, "");
    },
};
