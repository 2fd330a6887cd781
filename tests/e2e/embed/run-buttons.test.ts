// @module-tag slow
import { expect, test } from "vitest";
import { writeIn } from "../../unit/web/offline/tiny-image";
import { heard, newPage, sandboxOf, slowly, whenReady } from "./reader";
import { serveSites } from "./static-sites";

const sites = serveSites();

test("what follows a command with -it waits for the prompt, in its block and in the next", async () => {
    writeIn(
        sites.hostFolder,
        "blocks.html",
        `<!doctype html><title>Blocks</title>
        <pre class="language-bash"><code>docker run --rm -it busybox sh<br>echo second<br></code></pre>
        <pre class="language-console"># a file\n$ cat &lt;&lt;EOF\nthird\nEOF\nthird</pre>
        <script src="${sites.site}embed.js" data-run></script>`,
    );
    const page = await newPage();
    await page.goto(`${sites.host}blocks.html`);
    for (const button of await page.getByRole("button", { name: "Run" }).all()) await button.click();
    await whenReady(page);
    await sandboxOf(page).getByText("This terminal is inside").waitFor(slowly);
    await sandboxOf(page)
        .getByText("/ #")
        .first()
        .waitFor({ state: "attached", ...slowly });
    await sandboxOf(page).getByRole("button", { name: "Leave" }).click();
    await expect
        .poll(() => heard(page, "drydock-command"), slowly)
        .toMatchObject([
            { command: "docker run --rm -it busybox sh", output: expect.not.stringContaining("second") },
            { command: "echo second", code: 0 },
            { code: 0, output: expect.stringContaining("third") },
        ]);
});
