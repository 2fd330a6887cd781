import { DrydockError, messageOf } from "../../../shared/errors";

/** For the board. */
export const problemText = (thrown: unknown): string =>
    thrown instanceof DrydockError ? `${thrown.message} ${thrown.advice}`.trim() : messageOf(thrown);
