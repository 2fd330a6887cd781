/**
 * What the editor and the terminal offer beyond typing: help in compose files, formatting, search, copy and paste. One
 * visit; of the machine it needs only a shell.
 */
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import type { Page } from "playwright-core";
import type { Student } from "../browser/student";
import { Visit } from "./visit";

describe("editor and terminal", () => {
    let visit: Visit;
    let page: Page;
    let student: Student;
    /** What the browser refused because of the page's policy, and other errors. */
    const refused: string[] = [];

    beforeAll(async () => {
        visit = await Visit.open({ native: true });
        ({ page, student } = visit);
        page.on("console", message => {
            if (message.type() === "error") refused.push(message.text());
        });
        await student.open(visit.url, "compose/health");
    });

    afterAll(async () => visit?.close());

    // The page contacts no other host and runs into no limit of its policy.
    afterEach(() => {
        const hosts = new Set(
            visit.asked
                .splice(0)
                .filter(url => url.startsWith("http"))
                .map(url => new URL(url).hostname),
        );
        expect([...hosts].filter(host => !/(^|\.)localhost$/.test(host))).toEqual([]);
        expect([...refused.splice(0), ...visit.complaints.splice(0)]).toEqual([]);
    });

    const editorText = async () => {
        const lines = await page.locator(".monaco-editor:visible .view-line").all();
        const placed = await Promise.all(
            lines.map(async line => ({
                top: parseFloat(await line.evaluate(node => (node as HTMLElement).style.top)),
                text: (await line.textContent()) ?? "",
            })),
        );
        return placed
            .sort((one, other) => one.top - other.top)
            .map(({ text }) => text.replace(/\u00a0/g, " "))
            .join("\n");
    };
    const suggestion = (name: string) =>
        page.locator(".suggest-widget.visible").getByText(name, { exact: true }).first();
    /** Not `student.type`, which counts commands: some tests here start theirs with bare keys. */
    const prints = async (command: string, line: string) => {
        await student.focusTerminal();
        await page.keyboard.type(`${command}\n`);
        await expect.poll(async () => (await student.terminalText()).split("\n")).toContain(line);
    };

    test("Enter after a word that is typed out starts a new line, although the word is suggested", async () => {
        await student.writeFile("words.txt", "slim ");
        await page.keyboard.type("sli");
        await suggestion("slim").waitFor();
        await page.keyboard.type("m\n.");
        await expect.poll(editorText).toBe("slim slim\n.");
    });

    test("completes fields and values of a compose file", async () => {
        await student.writeFile("compose.yaml", "services:\n  web:\n    image: redis:8\n    ");
        await page.keyboard.type("pull_p");
        await suggestion("pull_policy").waitFor();
        await page.keyboard.press("Tab");
        await page.keyboard.press("Control+Space");
        await suggestion("never").click();
        await expect.poll(editorText).toMatch(/ {4}pull_policy: never$/);
    });

    test("explains a field", async () => {
        await student.writeFile("compose.yaml", "services:\n  web:\n    image: redis:8");
        await page.locator(".monaco-editor:visible .view-line").getByText("image").first().hover();
        await page
            .locator(".monaco-hover:visible")
            .getByText(/image to start the container from/i)
            .waitFor();
    });

    test("marks what Compose would refuse, and says why", async () => {
        await student.writeFile(
            "compose.yaml",
            "services:\n  web:\n    image: redis:8\n    depends_on: [chache]\n  cache:\n    imagee: redis:8\n",
        );
        await expect.poll(() => page.locator(".monaco-editor:visible .squiggly-error").count()).toBeGreaterThan(0);
        // F8 goes round the problems; those of the schema come later than the others
        const told = async (problem: RegExp) =>
            expect
                .poll(async () => {
                    await page.keyboard.press("F8");
                    return (await page.locator(".marker-widget:visible").allInnerTexts()).join().replace(/\s+/g, " ");
                })
                .toMatch(problem);
        await told(/There is no service "chache" in this file\./);
        await told(/imagee is not allowed/);
        await page.keyboard.press("Escape");
    });

    test.each([
        ["tidy.py", "def f( a ):\n  return  a", "def f(a):\n    return a"],
        ["tidy.sh", "if true;then\necho  a;fi", "if true; then\n    echo a\nfi"],
        ["tidy.yaml", "a:   {b: c}", "a: { b: c }"],
    ])("formats %s", async (name, text, formatted) => {
        await student.writeFile(name, text);
        await page.keyboard.press("Shift+Alt+F");
        await expect.poll(async () => (await editorText()).trimEnd()).toBe(formatted);
    });

    test("finds text in the terminal, and copies and pastes it", async () => {
        await prints("seq 1000 1200", "1200");
        await page.keyboard.press("Control+Shift+F");
        await page.keyboard.type("1077");
        const search = page.getByRole("search", { name: "Terminal" });
        await search.getByText("1 of 1", { exact: true }).waitFor();
        await expect.poll(() => student.terminalText()).toContain("1077"); // it had scrolled out of sight
        await page.keyboard.press("Escape");
        await search.waitFor({ state: "detached" });

        await page.keyboard.press("Control+Shift+C");
        await page.keyboard.type("echo copied-");
        await page.keyboard.press("Control+Shift+V");
        await page.keyboard.press("Enter");
        await expect.poll(() => student.terminalText()).toContain("\ncopied-1077");
    });

    test("copies what a right click finds selected", async () => {
        await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
        await prints("clear; echo copied-word", "copied-word");
        const word = page.locator(".xterm-rows:visible").getByText("copied-word", { exact: true });
        // the terminal's own layer lies above its text and takes the clicks
        const { x, y, width, height } = (await word.boundingBox())!;
        const middle = [x + width / 2, y + height / 2] as const;
        await page.mouse.dblclick(...middle);
        await page.mouse.click(...middle, { button: "right" });
        // what "Copy" in the browser's own menu does
        await page.evaluate(() => document.execCommand("copy"));
        expect(await page.evaluate(() => navigator.clipboard.readText())).toContain("copied");
    });

    test("has the keys that a touch screen lacks", async () => {
        const browser = await page.context().newCDPSession(page);
        await browser.send("Emulation.setTouchEmulationEnabled", { enabled: true });
        const keys = page.getByRole("toolbar", { name: "Keys for the terminal" });
        await student.focusTerminal();
        await page.keyboard.type("echo touched");
        await keys.getByRole("button", { name: "Left" }).click();
        await page.keyboard.type("-");
        await page.keyboard.press("Enter");
        await expect.poll(() => student.terminalText()).toContain("\ntouche-d");
        await page.keyboard.type("cat");
        await page.keyboard.press("Enter");
        await keys.getByRole("button", { name: "Ctrl" }).click();
        await page.keyboard.type("c");
        await expect.poll(() => student.terminalText()).toContain("^C");
        await browser.send("Emulation.setTouchEmulationEnabled", { enabled: false });
    });

    test("makes the text larger, and remembers it", async () => {
        await student.writeFile("large.txt", "large");
        const size = () => page.locator(".xterm-rows:visible").evaluate(rows => getComputedStyle(rows).fontSize);
        await student.focusTerminal();
        for (const _ of "123") await page.keyboard.press("Control+=");
        await expect.poll(size).toBe("16px");
        const editor = page.locator(".monaco-editor:visible .view-lines").first();
        await expect.poll(() => editor.evaluate(lines => getComputedStyle(lines).fontSize)).toBe("16px");
        expect(await page.evaluate(() => localStorage.getItem("drydock.settings"))).toContain('"codeSize":16');
        await page.keyboard.press("Control+0");
        await expect.poll(size).toBe("13px");
    });
});
