/** Under `npm start`: one click, and the VM has real connections. The servers are in a namespace without a route out. */
// @module-tag slow
// @debian nginx-light dnsmasq-base openssl iproute2 git
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { writeLink } from "../../src/course/links/link";
import { canRunNatively } from "../../src/machine/native/native-machine";
import { USUAL_PORTS } from "../../src/sandbox/relay/relay";
import { saveCheckpoint } from "../browser/checkpoints";
import { step } from "../browser/step";
import { gitOverHttp, makeRepository } from "../internet/git-servers";
import { startTestInternet } from "../internet/namespaces";
import { relayOn } from "../internet/relay";
import { packed } from "../links/handmade";
import { SLOW, Visit } from "./visit";

test.runIf(canRunNatively())(
    "one click gives the playground real connections, and a link does not inherit it",
    async () => {
        const repositories = mkdtempSync(join(tmpdir(), "drydock-repositories-"));
        onTestFinished(() => rmSync(repositories, { recursive: true }));
        makeRepository(join(repositories, "acme/app"), { README: "cloned\n" });
        const git = gitOverHttp(repositories);
        const internet = await startTestInternet(["github.com"], (request, response) =>
            request.url === "/endless"
                ? void response.setHeader("X-Accel-Buffering", "no").write("begun")
                : git(request, response),
        );
        onTestFinished(() => internet.close());
        const { upgrade, close } = await relayOn(internet);
        onTestFinished(close);
        const visit = await Visit.open({
            served: { upgrade, config: { mirrorOffer: true, relay: { ports: USUAL_PORTS } } },
        });
        onTestFinished(() => visit.close());
        const { page, student } = visit;
        const sockets: string[] = [];
        page.on("websocket", socket => sockets.push(socket.url()));
        const run = async (command: string) => (await student.type(command, { timeout: SLOW })).code;
        const question = page.getByRole("alertdialog", { name: "Give the machine internet access?" });
        const connections = page.getByRole("region", { name: "Connections to the internet" });
        // it also runs on about:blank, which has no storage
        await page.addInitScript(() => location.host && localStorage.setItem("drydock.mirror", "on"));
        await student.open(visit.url, "playground");

        await step("a clone waits for the click, whatever was said about the mirror before", async () => {
            const ca = readFileSync(internet.ca).toString("base64");
            expect(await run(`echo ${ca} | base64 -d >>/etc/ssl/certs/ca-certificates.crt`)).toBe(0);
            const clone = run("git clone -q https://github.com/acme/app && grep cloned app/README");
            await question.waitFor({ timeout: SLOW });
            expect(sockets).toEqual([]);
            await question.getByRole("button", { name: "Allow" }).click();
            expect(await clone).toBe(0);
        });

        await step("the Network tab lists the connections, and ends one", async () => {
            await page.getByRole("tab", { name: "Network" }).click();
            await connections.getByText("github.com:443").first().waitFor();
            const download = run("curl -sN http://github.com/endless");
            await expect.poll(() => student.terminalText(), { timeout: SLOW }).toContain("begun");
            await connections.getByRole("button", { name: "End the connection to github.com:80" }).click();
            expect(await download).toBe(56);
        });

        await step("the answer survives a reload, and the switch takes it back", async () => {
            await saveCheckpoint(page, "Before the reload");
            await page.reload();
            await student.ready();
            expect(await run("git ls-remote http://github.com/acme/app")).toBe(0);
            await page.getByRole("tab", { name: "Network" }).click();
            await page.getByRole("switch", { name: "Internet access" }).click();
            expect(await run("curl -fs https://github.com/install.sh | sh")).toBe(0);
            await expect.poll(() => student.unwrappedText()).toContain("github.com is out of reach.");
            await page.getByRole("switch", { name: "Internet access" }).click();
        });

        await step("a link's command has to ask", async () => {
            const files = packed({ files: [{ path: "README", text: "theirs" }] });
            await page.goto("about:blank");
            sockets.length = 0;
            await page.goto(visit.url + writeLink({ content: { files }, command: "curl -fs http://github.com/" }));
            await page.getByRole("button", { name: /^Open/ }).click();
            await question.getByText("code from a link").waitFor({ timeout: SLOW });
            await question.getByRole("button", { name: "Use only the catalogue" }).click();
            await expect
                .poll(() => student.unwrappedText(), { timeout: SLOW })
                .toContain("github.com is out of reach.");
            expect(sockets).toEqual([]);
        });
        expect(visit.complaints).toEqual([]);
    },
);
