/**
 * "Expected … / Found …" below the sentence of a failed check. It helps only where the two are values of one thing that a
 * student can lay side by side, and where the sentence does not name both already.
 */
import type { Translatable } from "../../shared/i18n/message";
import type { CheckResult } from "./check";
import { textsOf } from "./outcome";

export const comparable: ReadonlySet<string> = new Set([
    "container.wrong-image",
    "container.wrong-exit-code",
    "container.wrong-command",
    "container.wrong-env",
    "container.wrong-memory",
    "container.wrong-restart",
    "image.wrong-entrypoint",
    "image.wrong-command",
    "image.wrong-workdir",
    "image.wrong-env",
    "image.wrong-user",
    "image.too-large",
    "image.too-many-layers",
    "network.wrong-subnet",
    "file.wrong-arguments",
    "http.wrong-status",
    "command.almost",
    "command.mistyped",
    "compose.wrong-value",
    "compose.wrong-image",
    "compose.wrong-environment",
    "compose.wrong-address",
    "service.wrong-image",
    "service.wrong-replicas",
]);

export function comparison(result: CheckResult): { expected: Translatable; found: Translatable } | undefined {
    if (result.status !== "fail" || !comparable.has(result.code)) return undefined;
    const { message, expected, found } = result;
    const said = (value: string) => value.split(/[\s`=]+/).every(word => message.includes(word));
    if (said(expected) && said(found)) return undefined;
    const texts = textsOf(result);
    return { expected: texts.expected, found: texts.found };
}
