// @module-tag slow
import { expect, onTestFinished, test } from "vitest";
import { completeFlask } from "../../deployments/lessons";
import { Visit } from "../visit";
import { translator } from "./translator";

const VERBATIM = ["code", ".fence-name", ".xterm", ".monaco-editor", "#files [role=treeitem]"];

test("the Flask lesson is completed while its text is replaced, but not code, terminal or editor", async () => {
    const visit = await Visit.open({ native: true });
    onTestFinished(() => visit.close());
    const { page } = visit;
    await page.addInitScript(translator("font", true));
    await completeFlask(page, visit.url, async ({ student }) => {
        await student.openStep("Run it and open it");
        await page.locator("#step-run .prose font").first().waitFor();
        for (const part of VERBATIM) {
            expect(await page.locator(part).count(), part).toBeGreaterThan(0);
            expect(await page.locator(`${part} font`).allTextContents(), part).toEqual([]);
        }
    });
    expect(visit.complaints).toEqual([]);
});
