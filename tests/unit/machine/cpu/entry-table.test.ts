import fc from "fast-check";
import { expect, test } from "vitest";
import { EntryTable } from "../../../../src/machine/cpu/execution/entry-table";
import { MemoryViews } from "../../../../src/machine/cpu/host";
import { ENTRY_TABLE_BITS, HASH_FACTOR, TABLE_AREA } from "../../../../src/machine/cpu/layout";

/** Keys that all want the table's last four slots, so that they collide and run past its end. */
function collidingKeys(count: number): number[] {
    const keys: number[] = [];
    for (let key = 1; keys.length < count; key++)
        if (Math.imul(key, HASH_FACTOR) >>> (32 - ENTRY_TABLE_BITS) >= 2 ** ENTRY_TABLE_BITS - 4) keys.push(key);
    return keys;
}

test("deleting a key leaves those that collided with it to be found", () => {
    const keys = collidingKeys(10);
    const memory = new WebAssembly.Memory({ initial: Math.ceil(TABLE_AREA.end / 65_536) });
    const table = new EntryTable(new MemoryViews(memory));
    const present = new Set<number>();
    fc.assert(
        fc.property(fc.array(fc.constantFrom(...keys), { minLength: 20 }), toggled => {
            for (const key of toggled) {
                if (present.delete(key)) table.delete(key);
                else table.add(key, present.add(key).size);
                expect(keys.filter(one => table.has(one))).toEqual(keys.filter(one => present.has(one)));
            }
        }),
        { seed: 94 },
    );
});
