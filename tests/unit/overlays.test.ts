import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const interfaces = join(import.meta.dirname, "../../src/web/ui");

/**
 * With its lock on scrolling, an overlay of bits-ui makes the whole page deaf to the mouse until a moment after it has closed, and
 * a click in that moment is lost. Our page does not scroll, so the lock has no use.
 */
test("no dialog or menu locks the page", () => {
    const contents = readdirSync(interfaces, { recursive: true, encoding: "utf8" })
        .filter(name => name.endsWith(".svelte"))
        .flatMap(name => {
            const text = readFileSync(join(interfaces, name), "utf8");
            return [...text.matchAll(/<(?:Alert)?(?:Dialog|DropdownMenu)\.Content\b[\s\S]{0,80}/g)].map(([tag]) => ({
                name,
                locks: !tag.includes("preventScroll={false}"),
            }));
        });
    expect(contents.length).toBeGreaterThan(5);
    expect(contents.filter(({ locks }) => locks)).toEqual([]);
});
