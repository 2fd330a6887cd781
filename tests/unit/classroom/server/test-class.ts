/** A class server in the test's own process, on loopback, with a clock that the test sets. */
import fs, { mkdtempSync, rmSync } from "node:fs";
import { request, type IncomingHttpHeaders, type OutgoingHttpHeaders } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, vi } from "vitest";
import { startClass, type ClassOptions, type RunningClass } from "../../../../src/classroom/server/start";
import { ToolKey } from "../../../../src/classroom/lti/tool-key";
import type { ClassClient } from "../../../../src/classroom/api/client";
import type { Board } from "../../../../src/classroom/api/feed";
import { CLASS_HEADER } from "../../../../src/classroom/api/routes";
import { writeSmallSite } from "../../../class/small-site";
import { clientOf, watchBoard, type ClassAccess } from "../../../class/students";

export const START = Date.UTC(2027, 0, 11, 9);

export interface TestClass extends RunningClass {
    data: string;
    site: string;
    instructor: ClassClient;
    clock: { now: number };
    /** What it said in the terminal. */
    told: string[];
    snapshot(): Promise<Board>;
    restart(options?: Options): Promise<TestClass>;
    /** Stops the server, and starts it again at this time. */
    downUntil(time: number): Promise<TestClass>;
}

type Options = Partial<Omit<ClassOptions, "server">> & { server?: Partial<ClassOptions["server"]> };

export function temporaryFolder(): string {
    const folder = mkdtempSync(join(tmpdir(), "drydock-class-"));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    return folder;
}

const generateKey = ToolKey.generate.bind(ToolKey);
const keys: Promise<string>[] = [];
let keysTaken = 0;

/** Generating an RSA key takes longer than most tests, so they share them. Within one test, each key is another. */
function reuseKeys(): void {
    vi.spyOn(ToolKey, "generate").mockImplementation(() => (keys[keysTaken++] ??= generateKey()));
    onTestFinished(() => void (keysTaken = 0));
}

/** SQLite waits for the disk for a quarter of a test's time, and only a power cut could tell. Other suites still wait. */
function skipFsyncInUnitTests(): void {
    if (expect.getState().testPath?.includes("/tests/unit/")) vi.spyOn(fs, "fsyncSync").mockReturnValue();
}

export async function openClass(options: Options = {}, clock = { now: START }): Promise<TestClass> {
    reuseKeys();
    skipFsyncInUnitTests();
    const site = options.server?.dist ?? writeSmallSite(temporaryFolder());
    const data = options.data ?? temporaryFolder();
    const told: string[] = [];
    const running = await startClass({
        tell: text => told.push(text),
        now: () => clock.now,
        // as `class --no-verify`
        countsUnverified: !options.verifier,
        ...options,
        data,
        server: { host: "127.0.0.1", port: 0, dist: site, image: join(site, "vm"), ...options.server },
    });
    onTestFinished(() => running.close());
    return {
        ...running,
        data,
        site,
        clock,
        told,
        instructor: clientOf(running, running.secret),
        async snapshot() {
            const watched = await watchBoard(running);
            watched.stop();
            return watched.board;
        },
        async downUntil(time) {
            await running.close();
            clock.now = time;
            return openClass({ ...options, data, server: { ...options.server, dist: site } }, clock);
        },
        async restart(next = {}) {
            await running.close();
            return openClass(
                {
                    data,
                    server: { dist: site },
                    ...(options.countsUnverified === false && { countsUnverified: false }),
                    ...next,
                },
                clock,
            );
        },
    };
}

/** A further class on the same server, open to its join code. */
export async function addClass(main: RunningClass, title: string): Promise<ClassAccess> {
    const room = await main.classes.create(title);
    const access = { url: main.url, secret: main.secret, id: room.id, joinCode: room.settings().joinCode };
    await clientOf(access, main.secret).call("board/joining", { open: true });
    return access;
}

export interface RawResponse {
    status: number;
    headers: IncomingHttpHeaders;
    /** The refusal's. */
    code: string | undefined;
}

/** A request that the client would never make. With `unfinished`, the body is only its start. */
export function post(
    { url, id }: ClassAccess,
    route: string,
    { body = "{}", credential, headers, method = "POST", unfinished = false }: RawRequest = {},
): Promise<RawResponse> {
    const all: OutgoingHttpHeaders = {
        "content-type": "application/json",
        "content-length": Buffer.byteLength(body),
        [CLASS_HEADER]: id,
        authorization: credential && `Bearer ${credential}`,
        ...headers,
    };
    const sent = Object.fromEntries(Object.entries(all).filter(([, value]) => value !== undefined));
    return new Promise((resolve, reject) => {
        const outgoing = request(`${url}class/${route}`, { method, headers: sent, agent: false }, response => {
            const { statusCode: status = 0, headers } = response;
            const read = async () => {
                const text = status === 200 ? "{}" : Buffer.concat(await response.toArray()).toString();
                resolve({ status, headers, code: (JSON.parse(text) as { code?: string }).code });
                outgoing.destroy();
            };
            read().catch(reject);
        });
        outgoing.on("error", reject);
        if (unfinished) outgoing.write(body);
        else outgoing.end(body);
    });
}

interface RawRequest {
    body?: string;
    credential?: string | undefined;
    headers?: OutgoingHttpHeaders;
    method?: string;
    unfinished?: boolean;
}
