import type { DrydockError } from "../../../shared/errors";
import { msg, type Message } from "../../../shared/i18n/message";
import { translate } from "../../../shared/i18n/translate";

const REATTACH: Partial<Record<string, Message>> = {
    "sandbox.other-tab": msg("Move the sandbox here"),
    "gateway.taken-over": msg("Move the sandbox here"),
    "gateway.unreachable": msg("Try again"),
    "gateway.full": msg("Try again"),
    "gateway.signed-out": msg("Try again"),
    "gateway.wrong-secret": msg("Try again"),
};

/** The button for a failure that a sandbox may have survived; undefined if only a fresh one helps. */
export function reattachLabel({ code }: DrydockError): string | undefined {
    const label = REATTACH[code];
    return label && translate(label);
}
