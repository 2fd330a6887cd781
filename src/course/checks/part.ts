import { adviceFor } from "../../shared/advice";
import { DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";

/** Resolves with a package that only some checks need, so that the page starts without it. Rejects with "checks.unreachable". */
export async function loadPart<Part>(loading: Promise<Part>): Promise<Part> {
    try {
        return await loading;
    } catch (thrown) {
        throw new DrydockError(
            "checks.unreachable",
            msg("A part of Drydock that this check needs could not be loaded."),
            adviceFor({
                page: msg("Check the connection and reload the page."),
                commandLine: "Install Drydock's packages again with `npm ci`.",
            }),
            { cause: thrown },
        );
    }
}
