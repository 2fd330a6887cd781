import { afterAll, beforeAll, expect, test } from "vitest";
import { openTarget, type OpenTarget } from "../../../src/authoring/solve-target";
import { plainText } from "../../../src/base/plain-text";
import { playgroundOf } from "../../../src/lesson/playground";

export const PATIENCE = { timeout: 500_000, interval: 3_000 };

/** A playground's cluster in the emulator, for the tests of one `describe`. */
export function usePlayground(id: string) {
    const lesson = playgroundOf(id)!;
    let target: OpenTarget;
    beforeAll(async () => {
        target = await openTarget(lesson);
        expect(await target.prepare(lesson.prepare!)).toBeUndefined();
    }, 8_000_000);
    afterAll(() => target?.close());

    const said = async (line: string) => plainText((await target.type(line)).output).trim();

    function testClocks(stillWorks: (name: string) => Promise<void>) {
        test("works after the VM has stood still for ten minutes", async () => {
            await target.pause(600);
            await stillWorks("frozen");
        });

        test.each(["+1 year", "-1 day"])("works after a restore with another clock: %s", async shift => {
            await target.reload!("clock");
            expect((await target.type(`date -s '${shift}'`)).code).toBe(0);
            await stillWorks(shift);
        });
    }
    return { said, testClocks };
}
