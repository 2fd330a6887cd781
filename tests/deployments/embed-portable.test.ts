/** A lecture from a stick: the portable folder's server, and a deck that is opened as a file. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { root } from "../../src/shared/node/project";
import { buildDeck } from "../e2e/embed/host-sites";
import { newPage, presentDeck } from "../e2e/embed/reader";
import { run, serving } from "./programs";

test("a reveal.js deck runs a container and shows its page from the portable folder, without a network", async () => {
    const top = mkdtempSync(join(tmpdir(), "drydock-embed-portable-"));
    onTestFinished(() => rmSync(top, { recursive: true }));
    const folder = join(top, "drydock");
    const drydock = [process.execPath, "--import", "tsx", join(root, "src/cli/main.ts")];
    const options = ["--no-build", "--only", "containers/why", "--portable", "--systems", "linux-x64"];
    await run([...drydock, "site", folder, ...options], { cwd: root });
    const start = ["sh", join(folder, "start-linux.sh"), "--host", "127.0.0.1", "--port", "0", "--json"];
    const server = await serving([...start, "--embed-origin", "any"], {
        cwd: "/",
        env: { PATH: "/usr/bin:/bin", TMPDIR: top },
    });
    onTestFinished(async () => void (await server.stop()));
    buildDeck(join(top, "deck"), server.url);

    const page = await newPage({ onlyLoopback: true });
    const elsewhere: string[] = [];
    page.context().on("request", request => {
        if (/^https?:/.test(request.url()) && !request.url().startsWith(server.url)) elsewhere.push(request.url());
    });
    await presentDeck(page, pathToFileURL(join(top, "deck/index.html")).href);
    expect(elsewhere).toEqual([]);
    expect(server.said()).toBe("");
});
