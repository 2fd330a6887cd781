/** The part of the agent's suite about what passes through a socket, and about the layers of images. */
import { describe, expect, test } from "vitest";
import type { Agent, CallRecord } from "../../../../src/machine/agent/agent";
import { until } from "../../../../src/shared/async/abort";
import { decodeText } from "../../../../src/shared/bytes/bytes";

/** What a program of the guest sends; perl is in every Debian. */
const CLIENT = `use IO::Socket::UNIX;
my $socket = IO::Socket::UNIX->new(Peer => $ARGV[0]) or die "$!";
print $socket "POST /echo?name=web HTTP/1.1\\r\\nHost: docker\\r\\nConnection: close\\r\\nContent-Length: 2\\r\\n\\r\\n{}";
$socket->flush;
my $line = <$socket>;
print $line;`;

export function describeRecords(agentOf: () => Agent, folderOf: () => string): void {
    describe("records", () => {
        test("requests to a socket are seen while somebody records them, but not the page's own", async () => {
            const agent = agentOf();
            const path = `${folderOf()}/recorded.sock`;
            const server = await agent.spawn(["perl", `${folderOf()}/server.pl`, path]);
            await server.stdout.getReader().read();
            const seen: CallRecord[] = [];
            const ask = () => agent.exec(["perl", "-e", CLIENT, path]);
            const failed: unknown[] = [];
            const stop = await agent.recordCalls(
                path,
                news => "id" in news && seen.push(news),
                error => failed.push(error),
            );
            const own = new Request("http://docker/echo/own");
            expect((await agent.http({ network: "unix", path }, own)).status).toBe(200);
            expect((await ask()).stdout).toBe("HTTP/1.1 200 OK\r\n");
            const call = await until(async () => seen.find(({ ended }) => ended !== undefined), {
                every: 20,
                timeout: 20_000,
                what: "the record of a request",
            });
            expect(call).toMatchObject({ method: "POST", path: "/echo?name=web", status: 200, raw: false });
            expect(call.caller.argv[0]).toBe("perl");
            expect(call.caller.terminal).toBe(false);
            expect(decodeText(call.request.body)).toBe("{}");
            expect(decodeText(call.answer.body)).toMatch(/^POST \/echo\?name=web/);
            expect(call.answer.headers).toContainEqual(["Content-Type", "text/plain"]);
            stop();
            expect((await ask()).code).toBe(0);
            expect(seen.every(({ path }) => path === "/echo?name=web")).toBe(true);
            expect(failed).toEqual([]);
            server.kill("KILL");
        });

        test("a layer is compared with those below", async () => {
            const agent = agentOf();
            const [base, top] = [`${folderOf()}/base`, `${folderOf()}/top`];
            await agent.files.write(`${base}/etc/motd`, "hello");
            await agent.files.write(`${top}/etc/motd`, "good morning");
            await agent.files.write(`${top}/srv/a`, "a");
            expect(await agent.readLayer(top, [base])).toEqual([
                { path: "etc/motd", kind: "file", change: "changed", bytes: 12, hidden: 5 },
                { path: "srv", kind: "folder", change: "added", bytes: 0, hidden: 0 },
                { path: "srv/a", kind: "file", change: "added", bytes: 1, hidden: 0 },
            ]);
            await expect(agent.readLayer(`${folderOf()}/none`, [])).rejects.toMatchObject({ code: "agent.not-found" });
        });
    });
}
