import { DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import { saveBlob } from "../common/save-file";

/**
 * Gives the student a handout of the site. It is fetched first, because Chromium sends a link with `download` past the
 * service worker, which has the offline copy. Rejects with "lesson.no-handout".
 */
export async function saveHandout(address: string, name: string): Promise<void> {
    try {
        const response = await fetch(address);
        if (!response.ok) throw new Error(`The server responded with status ${response.status}.`);
        saveBlob(name, await response.blob());
    } catch (cause) {
        throw new DrydockError(
            "lesson.no-handout",
            msg("Could not download {name}.", { name }),
            msg("Check your connection and try again."),
            {
                cause,
            },
        );
    }
}
