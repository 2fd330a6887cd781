import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { explainMissingCommands } from "../../hub/missing-commands";
import { busyboxStage } from "../../stages/busybox";
import { HUB } from "../../stages/container-image";
import { byDrydock, type PlanRecipe } from "../recipe";

const FOLDERS = ["home", "root", "sbin", "usr/sbin", "var/spool/mail", "var/www"];

const EXPLAIN = "usr/lib/drydock/explain-missing";

/** Of the applets that Debian's build lacks, those that people type. */
const NOT_IN_DEBIANS =
    "chpasswd pgrep pkill pstree lsof fuser nohup nice flock comm split cksum tree inetd ftpd: " +
    "this is Debian's smaller build of BusyBox. The image debian has it, or can install it.";

export const busybox: PlanRecipe = async inputs => {
    const program = busyboxStage(inputs);
    const explain = await readFile(join(HUB, "debian/files", EXPLAIN), "utf8");
    return {
        code: import.meta.filename,
        description: byDrydock(
            "BusyBox for linux/amd64 from Debian's package busybox-static, which lacks some applets of its upstream's defaults, such as pkill",
        ),
        labels: { "org.opencontainers.image.licenses": "GPL-2.0-only" },
        cmd: ["sh"],
        inputs: [explain],
        needs: [program],
        async run({ root, files }) {
            root.copy("/etc", "/etc", files);
            for (const folder of FOLDERS) root.mkdir(folder);
            root.mkdir("/tmp", { mode: 0o1777 });
            root.chmod("/etc/shadow", 0o600);
            // all in /bin, as in the image of this name; scripts begin with #!/usr/bin/env
            for (const applet of (await readFile(join(program.folder, "applets"), "utf8")).match(/\S+/g) ?? [])
                root.symlink(`/bin/${applet}`, "busybox");
            root.write("/bin/busybox", await readFile(join(program.folder, "busybox")), { mode: 0o755 });
            root.symlink("/usr/bin/env", "../../bin/env");
            root.copy("/printenv", "/bin/printenv", files);
            root.copy("/adduser", "/bin/adduser", files);
            for (const name of ["addgroup", "deluser", "delgroup"]) root.symlink(`/bin/${name}`, "adduser");
            root.unlink("/bin/nc");
            root.copy("/nc", "/bin/nc", files);
            root.write(EXPLAIN, explain, { mode: 0o755 });
            explainMissingCommands(root, NOT_IN_DEBIANS);
        },
    };
};
