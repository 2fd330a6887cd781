import { DrydockError } from "../../shared/errors";
import type { RefusalCode } from "../api/refusals";

/** An error that is sent to the client as it is. */
export const refusal = (code: RefusalCode, message: string, advice: string, cause?: unknown): DrydockError =>
    new DrydockError(code, message, advice, { cause });

export const notFound = (what: string): DrydockError =>
    refusal("class.not-found", `This class has no such ${what}.`, "Reload the page.");
