import { expect, onTestFinished } from "vitest";
import type { completeFlask } from "../../deployments/lessons";
import { Visit } from "../visit";

/** Completes a lesson on a native guest. Midway, the connection is cut, and the student types on. */
export async function completeWithCut(complete: typeof completeFlask) {
    const visit = await Visit.open({ native: true });
    onTestFinished(() => visit.close());
    const { page } = visit;
    let cuts = 0;
    await complete(page, visit.url, async lesson => {
        await lesson.succeeds("before=$(docker ps -q)");
        const restore = visit.hosted!.cut();
        const waiting = page.getByText("Waiting for the network");
        await waiting.waitFor();
        await page.keyboard.type('test -n "$before" -a "$before" = "$(docker ps -q)"\n');
        restore();
        expect((await lesson.student.commandEnd()).code).toBe(0);
        await waiting.waitFor({ state: "detached" });
        cuts++;
    });
    expect(cuts).toBe(1);
    expect(visit.asked.filter(url => /\/vm\/(files|disk|internet\/(hub|python))\//.test(url))).toEqual([]);
    expect(visit.complaints).toEqual([]);
}
