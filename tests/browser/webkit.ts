/** Debian's WebKitGTK, through classic WebDriver, on a display of its own. It has no background traffic to turn off. */
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { until } from "../../src/shared/async/abort";
import { DrydockError } from "../../src/shared/errors";
import { findProgram } from "../../src/shared/node/debian-packages";
import { VIEWPORT, withoutProxies, type Driver } from "./driver";
import { freePort } from "./free-port";

/** WebDriver's code points for keys. */
const KEYS = { Enter: "\uE006", Tab: "\uE004", Escape: "\uE00C", Control: "\uE009" };

export async function openWebKit(): Promise<Driver> {
    const { address, stop } = await startDriver();
    const request = async <T>(method: string, path: string, body?: object): Promise<T> => {
        const response = await fetch(address + path, { method, body: body && JSON.stringify(body) });
        const { value } = (await response.json()) as { value: T };
        if (!response.ok) throw new Error(`WebDriver: ${method} ${path}: ${JSON.stringify(value)}`);
        return value;
    };
    const { sessionId } = await request<{ sessionId: string }>("POST", "/session", { capabilities: {} }).catch(
        async (thrown: unknown) => {
            await stop();
            throw thrown;
        },
    );
    const session = `/session/${sessionId}`;
    const post = <T = void>(path: string, body: object = {}) => request<T>("POST", session + path, body);
    const keys = (actions: object[]) => post("/actions", { actions: [{ type: "key", id: "keyboard", actions }] });
    const held = (value: string, ...meanwhile: object[]) => [
        { type: "keyDown", value },
        ...meanwhile,
        { type: "keyUp", value },
    ];
    const evaluate: Driver["evaluate"] = (script, ...args) =>
        post("/execute/sync", { script: `return (${String(script)})(...arguments)`, args });

    async function textsBelow(): Promise<string[]> {
        const texts: string[] = [];
        for (const id of await post<object[]>("/elements", { using: "css selector", value: "iframe" })) {
            await post("/frame", { id });
            texts.push(await evaluate(() => document.body.innerText), ...(await textsBelow()));
            await post("/frame/parent");
        }
        return texts;
    }

    await post("/window/rect", VIEWPORT);
    return {
        goto: url => post("/url", { url }),
        reload: () => post("/refresh"),
        evaluate,
        click(x, y) {
            const actions = [
                { type: "pointerMove", x: Math.round(x), y: Math.round(y), duration: 0 },
                { type: "pointerDown", button: 0 },
                { type: "pointerUp", button: 0 },
            ];
            return post("/actions", { actions: [{ type: "pointer", id: "mouse", actions }] });
        },
        type: text => keys([...text].flatMap(character => held(character))),
        press: key => keys(held(KEYS[key])),
        control: letter => keys(held(KEYS.Control, ...held(letter))),
        async frameTexts() {
            const texts = await textsBelow().catch(() => []); // a frame was replaced meanwhile
            await post("/frame", { id: null });
            return texts;
        },
        screenshot: async () => Buffer.from(await request<string>("GET", `${session}/screenshot`), "base64"),
        close: () => request<void>("DELETE", session).finally(stop),
    };
}

async function startDriver(): Promise<{ address: string; stop(): Promise<void> }> {
    const [xvfb, driver] = [findProgram("Xvfb"), findProgram("WebKitWebDriver")];
    if (!xvfb || !driver)
        throw new DrydockError(
            "browser.missing",
            "WebKitGTK is not installed.",
            "Install Debian's packages webkit2gtk-driver and xvfb.",
        );
    const home = mkdtempSync(join(tmpdir(), "drydock-webkit-"));
    const children: ChildProcess[] = [];
    const stop = async (): Promise<void> => {
        for (const child of children.toReversed()) if (child.kill()) await once(child, "exit");
        rmSync(home, { recursive: true, force: true, maxRetries: 5 });
    };
    try {
        const screen = `${VIEWPORT.width}x${VIEWPORT.height}x24`;
        const display = spawn(xvfb, ["-displayfd", "1", "-screen", "0", screen, "-nolisten", "tcp"]);
        children.push(display);
        const [number] = (await once(display.stdout, "data", { signal: AbortSignal.timeout(60_000) })) as [Buffer];
        const port = await freePort();
        const env = {
            ...withoutProxies(),
            HOME: home,
            DISPLAY: `:${String(number).trim()}`,
            // there is no GPU, no session bus and no screen reader
            WEBKIT_DISABLE_COMPOSITING_MODE: "1",
            GSETTINGS_BACKEND: "memory",
            NO_AT_BRIDGE: "1",
        };
        children.push(spawn(driver, [`--port=${port}`], { env, stdio: ["ignore", "inherit", "inherit"] }));
        const address = `http://127.0.0.1:${port}`;
        await until(() => fetch(`${address}/status`).catch(() => undefined), {
            every: 100,
            timeout: 60_000,
            what: "WebKitWebDriver",
        });
        return { address, stop };
    } catch (thrown) {
        await stop();
        throw thrown;
    }
}
