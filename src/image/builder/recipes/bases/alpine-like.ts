/**
 * The other images with Alpine's commands get this image's layer on top of theirs. So nothing here may depend on more
 * than the base, and Debian's records stay as they are.
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { OPAQUE } from "../../../../machine/docker/layer-store";
import { readDeb } from "../../formats/deb-file";
import { copyFiles } from "../../hub/copy";
import { explainMissingCommands, STUBS } from "../../hub/missing-commands";
import { appletsOf } from "../../stages/busybox";
import { HUB } from "../../stages/container-image";
import { unpack } from "../../tree/tar";
import type { Build, PlanRecipe } from "../recipe";

const FILES = {
    apk: "/usr/sbin/",
    packages: "/usr/share/apk/packages",
    scripts: "/usr/share/apk/scripts",
    // Only the layer of a stand-in puts these in PATH: src/sandbox/internet/hub/distributions/changes.ts
    "stand-in": "/usr/lib/drydock/alpine",
    crontab: "/etc/crontabs/root",
    repositories: "/etc/apk/",
};

/** Not in PATH, where a stand-in puts a script of its own that calls this one. */
const NC = "/usr/lib/drydock/nc";

/** Of the applets that Debian's build lacks, those that people type. */
const NOT_IN_DEBIANS = [
    "pgrep pkill: install it with `apk add procps`.",
    "pstree fuser: install it with `apk add psmisc`.",
    "tree: install it with `apk add tree`.",
    "lsof: use `netstat -p` or `ls -l /proc/PID/fd`.",
].join("\n");

export const alpineLike: PlanRecipe = async inputs => {
    // Not busybox-static: its shell prefers applets to PATH, so apk and maintainer scripts would get its awk and dpkg.
    const versions = { busybox: inputs.lock.debian.tools.busybox! };
    const nc = await readFile(join(HUB, "busybox/nc"), "utf8");
    const adduser = await readFile(join(HUB, "busybox/adduser"), "utf8");
    return {
        code: import.meta.filename,
        description:
            "Debian 13 (trixie) for linux/amd64 with Alpine's commands: BusyBox's shell and small programs, adduser, addgroup and an apk that asks debian.lab; built by Drydock, not Alpine Linux and not the image of that name on Docker Hub",
        cmd: ["/bin/sh"],
        inputs: [JSON.stringify(versions), nc, adduser],
        async run(build) {
            copyFiles(build, FILES);
            build.root.chmod("/etc/crontabs/root", 0o600);
            const [file] = await (await inputs.debian()).files(versions);
            addCommands(build, unpack((await readDeb(file!)).entries).read("/usr/bin/busybox"));
            build.root.write("/usr/local/sbin/adduser", adduser, { mode: 0o755 });
            build.root.write(NC, nc, { mode: 0o755 });
            build.root.symlink("/usr/bin/nc", NC);
        },
    };
};

function addCommands({ root, files }: Build, busybox: Buffer): void {
    root.write("/usr/bin/busybox", busybox, { mode: 0o755 });
    const applets = appletsOf(busybox);
    for (const applet of files.text("/applets").match(/^[^#\s]+/gm) ?? []) {
        if (root.has(`/usr/bin/${applet}`) || root.has(`/usr/sbin/${applet}`))
            throw new Error(`Debian's own ${applet} is there`);
        if (applets.includes(applet)) root.symlink(`/usr/bin/${applet}`, "busybox");
    }
    // its shell edits lines and knows what Alpine's scripts use: [[, ==, source
    root.symlink("/usr/bin/sh", "busybox");
    // before those that Debian's package adduser may bring along, which take other options
    for (const name of ["addgroup", "deluser", "delgroup"]) root.symlink(`/usr/local/sbin/${name}`, "adduser");
    // what the image below declares as missing is missing from a variant on Debian: golang:alpine has no git either
    root.write(`${STUBS}/${OPAQUE}`, "");
    explainMissingCommands(root, NOT_IN_DEBIANS);
    // where Alpine has it, for ENTRYPOINT ["/sbin/tini", "--"]; `apk add tini` puts it in /usr/bin
    root.symlink("/usr/sbin/tini", "../bin/tini");
    root.symlink("/var/spool/cron/crontabs", "/etc/crontabs");
    for (const period of ["15min", "hourly", "daily", "weekly", "monthly"]) root.mkdir(`/etc/periodic/${period}`);
    root.mkdir("/var/lib/apk");
    // `rm -rf /var/cache/apk/*` removes the package lists, as it does in Alpine
    root.symlink("/var/cache/apk", "../lib/apt/lists");
}
