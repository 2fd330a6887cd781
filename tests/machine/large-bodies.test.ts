/** Large requests and responses through the VM's one port, which terminals share with them. */
// @module-tag slow
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { until } from "../../src/shared/async/abort";
import { decodeText, type Bytes } from "../../src/shared/bytes/bytes";
import { nativeIfPossible, startMachine, type StartedMachine } from "./machine";

let machine: StartedMachine;
let respond: (request: Request) => Promise<Response>;

async function sh(lines: string): Promise<string> {
    const { stdout, stderr, code } = await machine.agent.exec(["sh", "-ec", lines]);
    expect(code, `${lines}\n${stderr}`).toBe(0);
    return stdout.trim();
}

/** Larger than the agent may grow. */
const LARGE = 64 << 20;

// Emulated TLS takes over a second for each megabyte, so the VM gets a smaller body of it.
describe.each([
    {
        where: "in the VM",
        native: false,
        bodies: [
            ["http", LARGE],
            ["https", 8 << 20],
        ] as const,
    },
    { where: "on any kernel", native: nativeIfPossible, bodies: [["https", LARGE]] as const },
])("a large body $where", { timeout: 600_000 }, ({ native, bodies }) => {
    beforeAll(async () => {
        machine = await startMachine({ native, internet: request => respond(request) });
    });
    afterAll(async () => machine?.stop());

    // No transfer makes the agent grow.
    afterEach(async () => {
        const held = Number(await sh("grep VmRSS /proc/$(pgrep -x agent)/status | tr -dc 0-9"));
        expect(held).toBeLessThan(48 << 10); // kB; a body that accumulated would show
    });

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

    test.each([...bodies])("down by %s", async (scheme, size) => {
        let given = 0;
        respond = async request => {
            expect(request.url).toBe(`${scheme}://large.example/`);
            const body = new ReadableStream<Bytes>(
                {
                    pull(controller) {
                        if (given === size) return controller.close();
                        given += PIECE.byteLength;
                        controller.enqueue(PIECE.slice());
                    },
                },
                { highWaterMark: 0 },
            );
            return new Response(body, { headers: { "Content-Length": String(size) } });
        };
        const { said, echoes } = await withEcho(sh(`curl -sS --fail ${scheme}://large.example/ | wc -c`));
        expect(said).toBe(String(size));
        // natively the transfer may end before the first echo
        if (!native) expect(echoes).toBeGreaterThan(0);
    });

    test.each([...bodies])("up by %s", async (scheme, size) => {
        let taken = 0;
        respond = async request => {
            expect(request.url).toBe(`${scheme}://large.example/large`);
            for await (const bytes of request.body as unknown as AsyncIterable<Bytes>) taken += bytes.byteLength;
            return new Response(`${request.headers.get("Content-Length")} promised\n`);
        };
        const { said, echoes } = await withEcho(
            sh(
                `truncate -s ${size} /tmp/large; curl -sS --fail -T /tmp/large ${scheme}://large.example/; rm /tmp/large`,
            ),
        );
        expect([said, taken]).toEqual([`${size} promised`, size]);
        if (!native) expect(echoes).toBeGreaterThan(0);
    });
});
