/** Large requests and responses through the VM's one port, which terminals share with them. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { until } from "../../src/base/abort";
import { decodeText, type Bytes } from "../../src/base/bytes";
import { startMachine, type StartedMachine } from "./machine";

let machine: StartedMachine;
let respond: (request: Request) => Promise<Response>;

beforeAll(async () => {
    machine = await startMachine({ internet: request => respond(request) });
});
afterAll(async () => machine?.stop());

async function sh(lines: string): Promise<string> {
    const { stdout, stderr, code } = await machine.agent.exec(["sh", "-ec", lines]);
    expect(code, `${lines}\n${stderr}`).toBe(0);
    return stdout.trim();
}

describe("a large body", { timeout: 600_000 }, () => {
    const BYTES = 64 << 20;
    const PIECE = new Uint8Array(64 << 10);

    /** While the transfer runs, a shell on another terminal keeps answering. */
    async function withEcho(transfer: Promise<string>): Promise<{ said: string; echoes: number }> {
        const terminal = await machine.agent.pty({ argv: ["sh"], columns: 80, rows: 24 });
        let shown = "";
        const reading = (async () => {
            for await (const bytes of terminal.output) shown += decodeText(bytes);
        })();
        let over = false;
        let echoes = 0;
        const ended = transfer.finally(() => (over = true));
        while (!over) {
            await terminal.write(`echo $((${echoes} + 1000))\n`);
            await until(() => over || shown.includes(`${echoes + 1000}\r\n`) || undefined, {
                every: 20,
                timeout: 120_000,
                what: "the echo",
            });
            if (!over) echoes++;
        }
        const said = await ended;
        await terminal.write("exit\n");
        await terminal.exit;
        await reading;
        return { said, echoes };
    }

    test.each(["http", "https"])("down by %s", async scheme => {
        let given = 0;
        respond = async request => {
            expect(request.url).toBe(`${scheme}://large.example/`);
            const body = new ReadableStream<Bytes>(
                {
                    pull(controller) {
                        if (given === BYTES) return controller.close();
                        given += PIECE.byteLength;
                        controller.enqueue(PIECE.slice());
                    },
                },
                { highWaterMark: 0 },
            );
            return new Response(body, { headers: { "Content-Length": String(BYTES) } });
        };
        const { said, echoes } = await withEcho(sh(`curl -sS --fail ${scheme}://large.example/ | wc -c`));
        expect(said).toBe(String(BYTES));
        expect(echoes).toBeGreaterThan(0);
    });

    test.each(["http", "https"])("up by %s", async scheme => {
        let taken = 0;
        respond = async request => {
            expect(request.url).toBe(`${scheme}://large.example/large`);
            for await (const bytes of request.body as unknown as AsyncIterable<Bytes>) taken += bytes.byteLength;
            return new Response(`${request.headers.get("Content-Length")} promised\n`);
        };
        const { said, echoes } = await withEcho(
            sh(
                `truncate -s ${BYTES} /tmp/large; curl -sS --fail -T /tmp/large ${scheme}://large.example/; rm /tmp/large`,
            ),
        );
        expect([said, taken]).toEqual([`${BYTES} promised`, BYTES]);
        expect(echoes).toBeGreaterThan(0);
    });

    test("does not make the agent grow", async () => {
        const held = Number(await sh("grep VmRSS /proc/$(pgrep -x agent)/status | tr -dc 0-9"));
        expect(held).toBeLessThan(48 << 10); // kB; a body that accumulated would show
    });
});
