/** Which stand-ins give a student something else than they asked for. */
import { adviceOn } from "../../sandbox/internet/hub/image-families";
import { familiarName, parseImage } from "../../shared/domain/image-reference";
import type { StandIn } from "../../shared/domain/missing-image";

/** "3.13-slim" is the version 3.13 and the variant "slim". */
function partsOf(tag: string): { version: string; variant: string } {
    const [, version = "", variant = ""] = /^([\d.]*)-?(.*)$/.exec(tag)!;
    return { version, variant };
}

/** False for `python:3.13` in place of `python` or `python:3`, and for the stand-ins that are always on, such as BuildKit's frontend. */
export function breaksPin(standIn: StandIn): boolean {
    const [asked, answered] = [parseImage(standIn.asked), parseImage(standIn.answered)];
    const [name, tag] = [familiarName(asked), asked.tag ?? ""];
    if (adviceOn(name, tag, new Map()).always) return false;
    if (name !== familiarName(answered)) return true;
    if (tag === "latest") return false;
    const [wanted, got] = [partsOf(tag), partsOf(answered.tag ?? "")];
    const hasVersion = wanted.version === "" || `${got.version}.`.startsWith(`${wanted.version}.`);
    return !hasVersion || wanted.variant !== got.variant;
}
