/** A room's first minute: one browser's first visit is recorded, and many clients replay it at once. */
import { once } from "node:events";
import { Agent, createServer, request, type IncomingHttpHeaders, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { pipeline } from "node:stream/promises";
import { messageOf } from "../../../src/shared/errors";
import { CLASSROOM, openBrowser } from "../../browser/chromium";
import { Student } from "../../browser/student";
import { join, progressIn, type ClassAccess } from "../../class/students";

export interface Fetched {
    path: string;
    headers: IncomingHttpHeaders;
    status: number;
    bytes: number;
}

const LESSON = "images/flask";

/** A first visit goes on for some seconds: the page stores things for the next one. Milliseconds. */
const AFTERWARDS = 15_000;

/** What a browser opens to one host. */
const CONNECTIONS = 6;

/** Through a proxy, which sees the requests of workers too. The browser is on plain http, as in a room. */
export async function recordVisit(url: string): Promise<Fetched[]> {
    const visit: Fetched[] = [];
    const proxy = createServer((incoming, outgoing) => {
        const { url: path = "/", method, headers } = incoming;
        const forward = request(url, { path, method, headers }, response => {
            let bytes = 0;
            response.on("data", (chunk: Buffer) => (bytes += chunk.length));
            response.on(
                "end",
                () => method === "GET" && visit.push({ path, headers, status: response.statusCode!, bytes }),
            );
            response.pipe(outgoing.writeHead(response.statusCode!, response.headers));
        });
        pipeline(incoming, forward).catch(() => outgoing.destroy());
    });
    await once(proxy.listen(0, "127.0.0.1"), "listening");
    const browser = await openBrowser();
    try {
        const student = new Student(browser.context.pages()[0] ?? (await browser.context.newPage()));
        await student.open(`http://${CLASSROOM}:${(proxy.address() as AddressInfo).port}/`, LESSON);
        await student.type("docker ps");
        await student.type("docker run --rm busybox true");
        await student.page.waitForTimeout(AFTERWARDS);
        return [...visit];
    } finally {
        await browser.close();
        proxy.close().closeAllConnections();
    }
}

async function fetchAgain(url: string, agent: Agent, { path, headers, status, bytes }: Fetched): Promise<void> {
    const [response] = (await once(request(url, { path, headers, agent }).end(), "response")) as [IncomingMessage];
    let received = 0;
    for await (const chunk of response) received += (chunk as Buffer).length;
    if (response.statusCode !== status || status >= 500 || received !== bytes)
        throw new Error(`${path}: ${response.statusCode} with ${received} bytes, recorded ${status} with ${bytes}`);
}

/** Each client also joins and saves a result. None pauses where the browser did. Resolves to the errors. */
export async function replayVisit(server: ClassAccess, visit: readonly Fetched[], clients: number): Promise<string[]> {
    const errors: string[] = [];
    const note = (thrown: unknown) => void errors.push(messageOf(thrown));
    const joinAndSave = async (name: string) => {
        const { client } = await join(server, name);
        await client.call("presence", { place: null, visible: true });
        await client.call("save", { lesson: LESSON, progress: { progress: progressIn(LESSON, {}), base: null } });
    };
    const replay = async (_: unknown, index: number) => {
        const agent = new Agent({ keepAlive: true, maxSockets: CONNECTIONS });
        const fetches = visit.map(fetched => fetchAgain(server.url, agent, fetched).catch(note));
        await Promise.all([...fetches, joinAndSave(`Visitor ${index}`).catch(note)]);
        agent.destroy();
    };
    await Promise.all(Array.from({ length: clients }, replay));
    return errors;
}
