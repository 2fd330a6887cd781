/**
 * What a stand-in changes so that it has and lacks the commands of the image that was asked for. Ours are all Debian 13.
 * The programs that it links to are in the base (src/image/builder/recipes/bases/debian.ts) or in the layer of alpine-like.
 */
import { alpineAccounts, ubuntuAccounts } from "./accounts";
import { distributionOf, type Distribution } from "./distribution";
import type { Change } from "./layer";

const OWN = "/usr/lib/drydock";
const JDK = "/usr/lib/jvm/java-21-openjdk-amd64";

const link = (path: string, target: string): Change => ({ kind: "link", path, target });
const removed = (folder: string, names: string): Change[] =>
    names.split(" ").map(name => ({ kind: "removed", path: `${folder}/${name}` }));

/** As src/image/builder/hub/missing-commands.ts makes them. */
const missing = (names: string, advice: string): Change[] =>
    names.split(" ").flatMap((name): Change[] => {
        const path = `${OWN}/missing/${name}`;
        const text = `#!${OWN}/explain-missing\n${advice}\n`;
        return [{ kind: "file", path, text, mode: 0o755 }, link(`/usr/bin/${name}`, path)];
    });

const install = (name: string): string => `install it with \`apt-get update && apt-get install -y ${name}\`.`;

const ADDUSER = ["adduser", "addgroup", "deluser", "delgroup"].map(name =>
    link(`/usr/sbin/${name}`, `${OWN}/adduser/${name.slice(0, 3)}user`),
);

const PROCPS = [
    ...["free", "kill", "pgrep", "pmap", "ps", "top", "uptime", "vmstat"].map(name =>
        link(`/usr/bin/${name}`, `${OWN}/procps/${name}`),
    ),
    link("/usr/bin/pkill", `${OWN}/procps/pgrep`),
    link("/usr/lib/x86_64-linux-gnu/libproc2.so.0", `${OWN}/procps/libproc2.so.0`),
    ...missing("w watch", install("procps")),
];

const WITHOUT_ADDUSER = ADDUSER.map(({ path }): Change => ({ kind: "removed", path }));

/** What the full variant has. The slim one stands in for it where the pack node-full is missing. */
const FULL_NODE = [
    ...ADDUSER,
    ...PROCPS,
    ...["curl", "g++", "gcc", "git", "make", "python3", "unzip", "wget"].flatMap(name => missing(name, install(name))),
];

const WITHOUT_APT = [
    ...removed("/usr/bin", "apt apt-cache apt-get apt-mark"),
    ...removed("/usr/local/bin", "apt apt-get"),
];

/** Their stand-ins have no accounts but those in accounts.ts, so replacing the files loses none. */
const KNOWN_ACCOUNTS = ["alpine", "amazoncorretto", "eclipse-temurin", "golang", "node", "openjdk", "python", "ubuntu"];

/** Their Alpine variants have bash, which their entrypoints need. */
const WITH_BASH = ["postgres", "rabbitmq"];

/**
 * `name` and `tag` as a student types them; `answered` is the image that stands in. Empty if that needs no change, or if
 * nothing is known.
 */
export function changesFor(name: string, tag: string, answered: string): Change[] {
    const distribution = distributionOf(name, tag);
    // where the pack alpine-like is missing, a Debian variant answers, and it has no apk to take the place of apt
    if (distribution?.name === "Alpine" && !answered.includes("alpine-like")) return [];
    const changes = [
        ...(distribution ? commandsOf(distribution, name) : []),
        ...(name === "debian" || name === "ubuntu" ? phpPaths(distribution!) : []),
        ...(answered.startsWith("openjdk:") ? java(name, tag) : []),
        ...(name === "node" && answered.endsWith("-slim") ? slimNode(tag) : []),
    ];
    if (!distribution || changes.length === 0) return changes;
    // for vm-images/python3-pip/postinst
    const text = `${[distribution.name, distribution.release].filter(Boolean).join(" ")}\n`;
    return [...changes, { kind: "file", path: `${OWN}/release`, text, mode: 0o644 }];
}

function commandsOf({ name, release }: Distribution, image: string): Change[] {
    const major = release === undefined ? Infinity : parseInt(release);
    switch (name) {
        case "Debian":
            if (major < 13) return ADDUSER;
            // ours has it, like the official image of its version
            return image === "nginx" ? WITHOUT_ADDUSER : [];
        case "Ubuntu":
            if (major < 23) return [...PROCPS, ...ADDUSER];
            return [...PROCPS, ...(KNOWN_ACCOUNTS.includes(image) ? ubuntuAccounts() : [])];
        case "Alpine":
            return alpine(image);
        case "Oracle Linux": {
            const advice = `take ${image === "mysql" ? "mariadb" : "a -slim tag"}, where apt-get installs packages.`;
            return [...WITHOUT_APT, link("/usr/sbin/adduser", "useradd"), ...missing("microdnf curl", advice)];
        }
        case "Amazon Linux":
            return [...WITHOUT_APT, ...missing("yum curl", "take eclipse-temurin, where apt-get installs packages.")];
    }
}

/** The PHP that apt installs in each release. Ours is 8.4. */
const PHP_VERSIONS: Partial<Record<string, string>> = {
    "Debian 11": "7.4",
    "Debian 12": "8.2",
    "Ubuntu 20.04": "7.4",
    "Ubuntu 22.04": "8.1",
    "Ubuntu 24.04": "8.3",
};

/** Dockerfiles that install php-fpm name its version in paths. */
function phpPaths({ name, release }: Distribution): Change[] {
    const version = PHP_VERSIONS[`${name} ${release}`];
    return version ? [link(`/etc/php/${version}`, "8.4"), link(`/usr/sbin/php-fpm${version}`, "php-fpm8.4")] : [];
}

/** vm-images/hub/alpine-like/apk undoes these as their packages are added. */
function alpine(image: string): Change[] {
    const changes = [
        ...WITHOUT_APT,
        ...removed("/usr/sbin", "useradd userdel usermod groupadd groupdel groupmod"),
        ...["wget", "nc"].map(name => link(`/usr/bin/${name}`, `${OWN}/alpine/wget`)),
        ...(KNOWN_ACCOUNTS.includes(image) ? alpineAccounts({ node: image === "node" }) : []),
    ];
    if (WITH_BASH.includes(image)) return changes;
    return [
        ...changes,
        ...removed("/usr/bin", "bash rbash"),
        ...["crond", "ldd", "su"].map(name => link(`/usr/local/sbin/${name}`, `${OWN}/alpine/${name}`)),
        // those whose GNU options people miss most. Debian's packages need GNU's, which stay in /usr/bin.
        ...["date", "find", "grep"].map(name => link(`/usr/local/sbin/${name}`, "/usr/bin/busybox")),
    ];
}

/** Ours has adduser, like the official slim images on Debian 12. */
function slimNode(tag: string): Change[] {
    if (!tag.includes("slim")) return FULL_NODE;
    return tag.includes("trixie") ? WITHOUT_ADDUSER : [];
}

function java(name: string, tag: string): Change[] {
    const temurin = name === "eclipse-temurin";
    return [
        ...(temurin ? [link("/opt/java/openjdk", JDK)] : []),
        ...(temurin && !tag.includes("alpine") ? [...ADDUSER, ...missing("wget", install("wget"))] : []),
        ...(tag.includes("jre") ? ["/usr/bin", `${JDK}/bin`].flatMap(folder => removed(folder, "javac jar")) : []),
    ];
}

const pathFor386 = (path: string): string => path.replace("x86_64-linux", "i386-linux").replace("-amd64", "-i386");

/** For the images of a release up to 1.1. */
export const for386 = (change: Change): Change =>
    change.kind === "link"
        ? { ...change, path: pathFor386(change.path), target: pathFor386(change.target) }
        : { ...change, path: pathFor386(change.path) };
