/** Why a server's build has failed. */
import { DrydockError, messageOf } from "../../shared/errors";

/** For the terminal. */
export const causeOf = (thrown: unknown): string =>
    thrown instanceof DrydockError
        ? [thrown.message, ...(thrown.cause === undefined ? [] : [`(${messageOf(thrown.cause)})`]), thrown.advice].join(
              " ",
          )
        : messageOf(thrown);

/** For the page. The message of a failed program ends with its log, whose last line most often says why. */
export function briefCauseOf(thrown: unknown): string {
    const [first, ...rest] = messageOf(thrown).trim().split("\n");
    return [first, ...rest.slice(-1)].join(" ").slice(0, 400);
}
