/** Whether the site lets a page embed it. A header says the same, but a static host may send none. */
import * as v from "valibot";
import { msg } from "../../../shared/i18n/message";
import { DrydockError } from "../../../shared/errors";

const schema = v.object({ embedOrigins: v.optional(v.array(v.string())) });

/**
 * `config`: the response for config.json. `ancestors`: the origins of the pages around the frame. Rejects with
 * "embed.refused", also if the site's choice cannot be read.
 */
export async function admit(config: Response, ancestors: readonly string[], own: string): Promise<void> {
    const parsed = v.safeParse(schema, config.ok && (await config.json().catch(() => undefined)));
    if (!parsed.success)
        throw new DrydockError(
            "embed.refused",
            msg("The site's config.json could not be read."),
            msg("Try again later."),
        );
    const allowed = parsed.output.embedOrigins;
    const stranger = allowed && ancestors.find(origin => origin !== own && !allowed.includes(origin));
    if (stranger !== undefined)
        throw new DrydockError(
            "embed.refused",
            stranger === "null"
                ? msg("This Drydock site does not allow this page to embed it.")
                : msg("This Drydock site does not allow {origin} to embed it.", { origin: stranger }),
            msg("Its owner can allow that with --embed-origin."),
        );
}
