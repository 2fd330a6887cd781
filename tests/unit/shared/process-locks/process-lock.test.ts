import { randomUUID } from "node:crypto";
import { expect, test } from "vitest";
import { isLocked, tryLock } from "../../../../src/shared/process-locks/process-lock";

// tests/integration/shared/process-locks has the lock of macOS
test("a lock has one holder until it is closed", async () => {
    const name = randomUUID();
    for (const _ of ["first", "again"]) {
        const held = (await Promise.all([tryLock(name), tryLock(name)])).filter(one => one !== undefined);
        expect(held).toHaveLength(1);
        expect([await isLocked(name), await isLocked(`${name}-other`)]).toEqual([true, false]);
        held[0]!.close();
        expect(await isLocked(name)).toBe(false);
    }
});
