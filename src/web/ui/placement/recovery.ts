import type { DrydockError } from "../../../shared/errors";

const REATTACH: Partial<Record<string, string>> = {
    "sandbox.other-tab": "Move the sandbox here",
    "gateway.taken-over": "Move the sandbox here",
    "gateway.unreachable": "Try again",
    "gateway.full": "Try again",
    "gateway.signed-out": "Try again",
    "gateway.wrong-secret": "Try again",
};

/** The button for a failure that a sandbox may have survived; undefined if only a fresh one helps. */
export const reattachLabel = ({ code }: DrydockError): string | undefined => REATTACH[code];
