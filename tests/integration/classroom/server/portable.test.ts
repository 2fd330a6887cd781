import { readdirSync, readFileSync } from "node:fs";
import { join as joinPath } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { smallClass, spawnClass } from "../../../class/class-process";
import { PORTS } from "../../../class/small-site";
import { clientOf, join, progressIn } from "../../../class/students";
import { temporaryFolder } from "../../../unit/classroom/server/test-class";

test("a portable folder's start file runs a class, and does not serve a data folder inside it", async () => {
    const folder = temporaryFolder();
    await smallClass(folder);
    const server = await spawnClass(["sh", joinPath(folder, "class-linux.sh")], joinPath(folder, "our-class"));
    onTestFinished(async () => void (await server.stop()));
    expect(await (await fetch(`${server.url}config.json`)).json()).toMatchObject({ class: true });
    const { client } = await join(server, "Ada");
    await client.call("save", { lesson: PORTS, progress: { progress: progressIn(PORTS, { port: 1 }), base: null } });
    const { content } = await clientOf(server, server.secret).download("board/gradebook", {});
    expect(await content.text()).toContain("Ada,,1,2,2,");
    expect((await fetch(`${server.url}our-class/class.sqlite`)).status).toBe(404);
    expect(readFileSync(joinPath(folder, "class-windows.cmd"), "utf8")).toContain('server.mjs" class %*');
});

test("a portable folder's class backs up without an option, and takes --embed-origin", async () => {
    const data = temporaryFolder();
    const command = [...(await smallClass(temporaryFolder())), "--embed-origin", "https://a.example"];
    const server = await spawnClass(command, data);
    onTestFinished(async () => void (await server.stop()));
    expect(await (await fetch(`${server.url}config.json`)).json()).toMatchObject({
        embedOrigins: ["https://a.example"],
    });
    await expect.poll(() => readdirSync(joinPath(data, "backups"))).toEqual([expect.stringMatching(/-daily-\w+$/)]);
});
