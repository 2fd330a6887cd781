import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { explainMissingCommands } from "../hub/missing-commands";
import { busyboxStage } from "../stages/busybox";
import { HUB } from "../stages/container-image";
import type { PlanRecipe } from "./recipe";

const FOLDERS = ["home", "root", "sbin", "usr/sbin", "var/spool/mail", "var/www"];

const EXPLAIN = "usr/lib/drydock/explain-missing";

/** Of the applets that Debian's build lacks, those that people type. */
const NOT_IN_DEBIANS =
    "adduser addgroup deluser delgroup chpasswd pgrep pkill pstree lsof fuser nohup nice flock comm split cksum tree inetd ftpd: " +
    "this is Debian's smaller build of BusyBox. The image debian has it, or can install it.";

export const busybox: PlanRecipe = async inputs => {
    const program = busyboxStage(inputs);
    const explain = await readFile(join(HUB, "debian/files", EXPLAIN), "utf8");
    return {
        code: import.meta.filename,
        inputs: [explain],
        needs: [program],
        async run({ root, files }) {
            for (const folder of FOLDERS) root.mkdir(folder);
            root.mkdir("/tmp", { mode: 0o1777 });
            root.chmod("/etc/shadow", 0o600);
            // all in /bin, as in the image of this name; scripts begin with #!/usr/bin/env
            for (const applet of (await readFile(join(program.folder, "applets"), "utf8")).match(/\S+/g) ?? [])
                root.symlink(`/bin/${applet}`, "busybox");
            root.write("/bin/busybox", await readFile(join(program.folder, "busybox")), { mode: 0o755 });
            root.symlink("/usr/bin/env", "../../bin/env");
            root.copy("/printenv", "/bin/printenv", files);
            root.unlink("/bin/nc");
            root.copy("/nc", "/bin/nc", files);
            root.write(EXPLAIN, explain, { mode: 0o755 });
            explainMissingCommands(root, NOT_IN_DEBIANS);
        },
    };
};
