/** `class --restore` */
import { callerPath } from "../../../shared/node/caller-path";
import { english } from "../../../shared/i18n/translate";
import type { ClassSettings } from "./options";

/** Resolves to the exit status. */
export async function restore(backup: string, { data, json }: ClassSettings): Promise<number> {
    const { restoreBackup } = await import("../../../classroom/server/operations/backup-folder");
    const classes = await restoreBackup(callerPath(backup), data);
    if (json) console.log(JSON.stringify({ data, classes }));
    else
        console.log(
            `Restored ${english("{count} {count, plural, one {class} other {classes}}", { count: classes })} into ${data}. Start the server as usual.`,
        );
    return 0;
}
