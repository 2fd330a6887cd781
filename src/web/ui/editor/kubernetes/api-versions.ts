/**
 * The `apiVersion` of each YAML document in `text` that also has a `kind`. It reads lines and does not parse, because a
 * file that is being typed is often not valid YAML.
 */
export function apiVersionsIn(text: string): string[] {
    const found = text.split(/^---(?=\s|$)/m).flatMap(document => {
        const [, apiVersion] = /^apiVersion:[ \t]+["']?([^\s"']+)/m.exec(document) ?? [];
        return apiVersion !== undefined && /^kind:/m.test(document) ? [apiVersion] : [];
    });
    return [...new Set(found)];
}
