/** Kubernetes keeps the unit in which an amount was written, so 32Mi and 33554432 are different texts in its API. */

/** Of containers and claims, a ResourceQuota, a LimitRange, and a volume's size. */
const QUANTITY_FIELD =
    /(^|\.)resources\.(requests|limits)\.|^(spec|status)\.(hard|used|capacity)\.|^spec\.limits[[.]|\.sizeLimit$/;

const DECIMAL: Record<string, number> = { n: -9, u: -6, m: -3, "": 0, k: 3, M: 6, G: 9, T: 12, P: 15, E: 18 };
const BINARY = ["Ki", "Mi", "Gi", "Ti", "Pi", "Ei"];

/** NaN if it is no quantity. */
function amountOf(text: string): number {
    const [, number, unit = ""] = /^(\d+\.?\d*|\.\d+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?\d+)?$/.exec(text) ?? [];
    if (BINARY.includes(unit)) return Number(number) * 1024 ** (BINARY.indexOf(unit) + 1);
    // parsed as one number, because 700 * 0.001 is not 0.7
    return Number(`${number}${unit in DECIMAL ? `e${DECIMAL[unit]}` : unit}`);
}

/** Whether the field at `path` has the wanted value. An amount may be in any unit. */
export const sameValue = (path: string, found: string, wanted: string): boolean =>
    found === wanted || (QUANTITY_FIELD.test(path) && amountOf(found) === amountOf(wanted));
