import { t } from "../../../../shared/i18n/translate";
import type { LayerChange } from "../../../../machine/agent/agent";
import type { LayeredImage } from "../../../../sandbox/inspector/layers";
import { size } from "../../common/format";

/** "web:1", or the id's first digits for an image that has lost its name. */
export const nameOf = ({ names, id }: Pick<LayeredImage, "names" | "id">): string =>
    names[0] ?? t("without a name ({id})", { id: id.replace("sha256:", "").slice(0, 12) });

/** An image's key in a list that survives a rebuild: the name moves on to the new image. */
export const keyOf = ({ names, id }: Pick<LayeredImage, "names" | "id">): string => names[0] ?? id;

export interface Totals {
    files: number;
    bytes: number;
    /** Of files below that nobody sees any more. */
    hidden: number;
}

export function totalsOf(changes: readonly LayerChange[]): Totals {
    const files = changes.filter(({ kind, change }) => kind !== "folder" && change !== "removed");
    const sum = (of: readonly LayerChange[], field: "bytes" | "hidden") => of.reduce((all, one) => all + one[field], 0);
    return { files: files.length, bytes: sum(files, "bytes"), hidden: sum(changes, "hidden") };
}

/** "Adds 12 files, changes 1 and hides 2." */
export function changesInWords(changes: readonly LayerChange[]): string {
    const count = (wanted: LayerChange["change"]) =>
        changes.filter(({ change, kind }) => change === wanted && (wanted === "removed" || kind !== "folder")).length;
    const added = count("added");
    const changed = count("changed");
    const removed = count("removed");
    if (added > 0 && changed > 0)
        return removed > 0
            ? t(
                  "Adds {added, plural, one {# file} other {# files}}, changes {changed, number} and hides {removed, number}.",
                  { added, changed, removed },
              )
            : t("Adds {added, plural, one {# file} other {# files}} and changes {changed, number}.", {
                  added,
                  changed,
              });
    if (added > 0)
        return removed > 0
            ? t("Adds {added, plural, one {# file} other {# files}} and hides {removed, number}.", { added, removed })
            : t("Adds {added, plural, one {# file} other {# files}}.", { added });
    if (changed > 0)
        return removed > 0
            ? t("Changes {changed, plural, one {# file} other {# files}} and hides {removed, number}.", {
                  changed,
                  removed,
              })
            : t("Changes {changed, plural, one {# file} other {# files}}.", { changed });
    if (removed > 0)
        return t("Hides {removed, plural, one {# file or folder} other {# files and folders}}.", { removed });
    return changes.length === 0 ? t("Changes no files.") : t("Adds or changes folders only.");
}

/** What a hidden file costs. */
export const hiddenInWords = ({ hidden }: Totals): string =>
    hidden === 0
        ? ""
        : t("{size} of the layers below stay in the image, but are hidden from containers.", { size: size(hidden) });

/** Largest first; what was removed counts with what it hides. */
export const bySize = (one: LayerChange, other: LayerChange): number =>
    other.bytes + other.hidden - (one.bytes + one.hidden) || one.path.localeCompare(other.path, "en");
