/**
 * The other images with Alpine's commands get this image's layer on top of theirs. So nothing here may depend on more
 * than the base, and Debian's records stay as they are.
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { readDeb } from "../formats/deb-file";
import { explainMissingCommands, STUBS } from "../hub/missing-commands";
import { appletsOf } from "../stages/busybox";
import { HUB } from "../stages/container-image";
import { OPAQUE } from "../tree/layers";
import { unpack } from "../tree/tar";
import type { Build, PlanRecipe } from "./recipe";

const ACCOUNT_COMMANDS = ["adduser", "addgroup", "deluser", "delgroup"];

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
    return {
        code: import.meta.filename,
        inputs: [JSON.stringify(versions), nc],
        async run(build) {
            const [file] = await (await inputs.debian()).files(versions);
            addCommands(build, unpack((await readDeb(file!)).entries).read("/usr/bin/busybox"));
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
    for (const name of ACCOUNT_COMMANDS) root.symlink(`/usr/local/sbin/${name}`, "adduser");
    root.copy("/adduser", "/usr/local/sbin/adduser", files);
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
