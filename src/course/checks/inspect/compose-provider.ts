import { parseAllDocuments } from "yaml";

/** Characters. Compose itself would need minutes for a larger file in the VM. */
const LONGEST_FILE = 1 << 20;

const fieldOf = (value: unknown, name: string): unknown => (value instanceof Map ? value.get(name) : undefined);

/** Whether the text is a Compose file with a `provider`, whose program Compose runs beside itself and not in a container. */
export function hasComposeProvider(text: string): boolean {
    // a key can be spelled with escapes
    if (!/provider|\\[xuU\n]/.test(text)) return false;
    if (text.length > LONGEST_FILE) return /^services\b/m.test(text);
    return parseAllDocuments(text, { merge: true }).some(document => {
        try {
            const services = fieldOf(document.toJS({ mapAsMap: true }), "services");
            return (
                services instanceof Map && [...services.values()].some(one => fieldOf(one, "provider") !== undefined)
            );
        } catch {
            return /^services\b/m.test(text); // too many aliases for us, but perhaps not for Compose
        }
    });
}
