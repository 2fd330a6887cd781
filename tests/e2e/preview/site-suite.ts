/** What a site of the guest can do in the preview: the same tests for every deployment. */
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, expect, test } from "vitest";
import { seen } from "./guest";
import { type Deployment, ELSEWHERE, type Stage } from "./stage";
import { pageOf, Tab } from "./tab";

export function siteSuite(deployment: Deployment, stage: () => Stage): void {
    let tab: Tab;
    // One tab for all: a new one costs seconds. Only the tests of cookies and storage leave state, each its own.
    beforeAll(async () => {
        tab = await Tab.open(await stage().browser.newContext(), stage().urls[deployment]);
        expect(tab.mode).toBe(deployment === "localhost" ? "worker" : "runner");
        expect(await tab.page.evaluate(() => isSecureContext)).toBe(deployment !== "a plain-http name");
    });
    afterAll(async () => tab.page.context().close());

    const style = (id: string, name: string) => tab.run(`getComputedStyle(document.getElementById("${id}")).${name}`);

    test("shows HTML, CSS and images by absolute and by relative address, runs scripts that fetch", async () => {
        await tab.open(5000);
        expect(await tab.text("h1")).toBe("absolute");
        await tab.shown.locator("#script", { hasText: "first answers GET" }).waitFor();
        expect(await style("absolute", "color")).toBe("rgb(1, 2, 3)");
        expect(await style("relative", "color")).toBe("rgb(4, 5, 6)");
        await expect.poll(() => tab.run(`document.getElementById("image").naturalWidth`)).toBe(1);
        expect(await tab.run(`document.getElementById("image").getAttribute("src")`)).toBe("/static/dot.png");
    });

    test("styles import styles and images; the load event waits for images, and a missing one fails once", async () => {
        await tab.open(5000, "/styles");
        await tab.shown.locator("body[data-width='1']").waitFor({ state: "attached" });
        expect(await style("imported", "color")).toBe("rgb(7, 8, 9)");
        await tab.run(
            `document.body.insertAdjacentHTML("beforeend", '<p id="later">d</p>'); later.style.backgroundImage = "url(/static/dot.png)"`,
        );
        // Only the address that the browser really uses: not through the `src` property, which the runner replaces.
        const loads = (id: string) =>
            tab.run(`new Promise(resolve => { const image = new Image(); image.onload = image.onerror = () => resolve(image.naturalWidth);
                image.setAttributeNode(Object.assign(document.createAttribute("src"), { value: getComputedStyle(document.getElementById("${id}")).backgroundImage.slice(5, -2) })) })`);
        for (const id of ["imported", "block", "attribute", "later"])
            await expect.poll(() => loads(id), { message: id }).toBe(1);
        await expect.poll(() => tab.run(`document.getElementById("missing").dataset.errors`)).toBe("1");
    });

    test("classic, deferred and module scripts run in the browser's order; more are imported and inserted later", async () => {
        await tab.open(5000, "/scripts");
        await expect
            .poll(() => tab.run("order"))
            .toEqual([
                "classic classic.js null",
                "inline",
                "deferred Grüße",
                "module mapped cycle module.js",
                "inline module cycle",
                "DOMContentLoaded",
                "load",
            ]);
        expect(await tab.run(`Promise.all([lazy(), lazyFromModule()]).then(([a, b]) => [a.word, a === b])`)).toEqual([
            "lazy",
            true,
        ]);
        const insert = (fields: object) =>
            tab.run(`new Promise(resolve => document.head.append(Object.assign(document.createElement("script"), ${JSON.stringify(fields)},
                { onload: () => resolve(late), onerror: () => resolve("error") })))`);
        expect(await insert({ src: "/js/late.js" })).toBe("classic ");
        expect(await insert({ src: "js/late-module.js", type: "module" })).toBe("classic lazy");
        expect(await insert({ src: "/js/none.js" })).toBe("error");
    });

    test("links from the root stay on their port, and the address bar follows", async () => {
        await tab.open(5000);
        await tab.press("link", "About");
        await tab.arrives("5000 /about About");
        expect(await tab.text("#host")).toBe("localhost:5000");
        expect(await tab.text("#referer")).toBe("http://localhost:5000/");
        await tab.press("link", "Deeper");
        await tab.arrives("5000 /sub/page Deep");
        await tab.page.evaluate(() => window.preview.go(-1));
        await tab.arrives("5000 /about About");
        await tab.run(`history.pushState(null, "", "made-by-script#part")`);
        await tab.arrives("5000 /made-by-script#part");
        await tab.open(5000, "/about?reloaded");
        await tab.run(`document.querySelector("h1").textContent = "changed"`);
        await tab.page.evaluate(() => window.preview.reload());
        await tab.shown.getByText("About first").waitFor();
    });

    test("scripts read and change location and history", async () => {
        const shows = (text: string) => tab.shown.getByText(text, { exact: true }).waitFor();
        await tab.open(5000, "/router?a=b");
        await shows("router?a=b null");
        await tab.press("link", "Dead");
        await tab.press("link", "Part");
        await shows("router?a=b#part null");
        await tab.press("button", "Push");
        await shows(`pushed?x=1 {"n":1}`);
        await tab.arrives("5000 /pushed?x=1 Router");
        await tab.run("history.back()");
        await shows("router?a=b#part null");
        await tab.press("button", "Leave");
        await tab.arrives("5000 /about?by=script About");
        await tab.open(5000, "/router");
        await tab.press("link", "Quiet");
        await tab.arrives("5000 /about About");
    });

    test("redirects lead to the preview's own addresses; one out of the machine says so", async () => {
        await tab.open(5000);
        await tab.press("link", "Moved");
        await tab.arrives("5000 /about About");
        await tab.request(5000, "/moved-full");
        await tab.arrives("5000 /about?from=full");
        expect(
            await tab.run(`fetch("/moved").then(r => r.redirected + " " + new URL(r.url).pathname + " " + r.status)`),
        ).toMatch(tab.mode === "worker" ? /^true \/p\/5000~\w+\/about 200$/ : /^true \/about 200$/);
        expect(await tab.run(`fetch("/loop").catch(problem => problem.name)`)).toBe("TypeError");
        await tab.request(5000, pageOf(`<meta http-equiv="refresh" content="0; url=/about?refreshed">`));
        await tab.arrives("5000 /about?refreshed");
        await tab.open(5000, "/leave");
        expect(await tab.text("h1")).toBe("This link leads out of the machine");
        expect(await tab.text("main")).toContain(ELSEWHERE);
    });

    test("forms post with their length, origin and text, search, and upload files", async () => {
        await tab.open(5000);
        await tab.press("button", "Send");
        await tab.arrives("5000 /form Form");
        expect(await tab.text("#got")).toBe(
            "POST application/x-www-form-urlencoded http://localhost:5000 16 name=M%C3%BCller",
        );
        await tab.open(5000, "/router");
        await tab.press("button", "Search");
        await tab.arrives("5000 /about?q=a+b&go=1");
        await tab.open(5000, "/router");
        const file = { name: "a.txt", mimeType: "text/plain", buffer: Buffer.from("the content") };
        await tab.shown.getByLabel("File").setInputFiles(file);
        await tab.press("button", "Upload");
        await tab.arrives("5000 /form Form");
        expect(await tab.text("#got")).toMatch(/^POST multipart\/form-data; boundary=.*filename="a.txt".*the content/s);
    });

    test("cookies: set on a redirect, kept by port, dropped when expired, and shared with scripts unless HttpOnly", async () => {
        await tab.open(5000);
        await tab.run(`{ const form = document.querySelector("form"); form.action = "/form-redirect"; form.submit() }`);
        await tab.arrives("5000 /about About");
        await tab.open(5000, "/login");
        await tab.open(5000, "/who");
        expect(await tab.text("#cookie")).toBe("flash=sent; session=abc");
        expect(await tab.run("document.cookie")).toBe("flash=sent");
        await tab.run(`fetch("/token?1").then(() => 0)`);
        await expect.poll(() => tab.run("document.cookie")).toBe("flash=sent; token=1");
        expect(
            await tab.run(
                `for (const one of ["theme=dark", "session=forged", "flash=; Max-Age=0"]) document.cookie = one; document.cookie.includes("theme=dark")`,
            ),
        ).toBe(true);
        await expect
            .poll(() => tab.run(`fetch("/who").then(r => r.text())`))
            .toContain(">session=abc; token=1; theme=dark<");
        await tab.open(7000, "/who");
        expect(await tab.text("#cookie")).toBe("nobody");
    });

    test("storage outlasts the document", async () => {
        const before = `localStorage.setItem("a", 1); localStorage.b = "2"; localStorage.c = 3; delete localStorage.c; sessionStorage.setItem("s", "x")`;
        await tab.request(5000, pageOf(`<script>${before}; location.replace("/about?stored")</script>`));
        await tab.arrives("5000 /about?stored");
        expect(
            await tab.run(`[{ ...localStorage }, localStorage.length, localStorage.getItem("c"), sessionStorage.s]`),
        ).toEqual([{ a: "1", b: "2" }, 2, null, "x"]);
        expect(await tab.run(`try { localStorage.big = "x".repeat(6e6) } catch (problem) { problem.name }`)).toBe(
            "QuotaExceededError",
        );
    });

    test("methods, statuses, headers and large bodies arrive as they are; giving up reaches the guest", async () => {
        await tab.open(5000, "/about");
        const look = (path: string, method: string) =>
            tab.run(
                `fetch("${path}", { method: "${method}" }).then(async r => [r.status, r.statusText, r.headers.get("x-pot"), await r.text()])`,
            );
        expect(await look("/teapot", "GET")).toEqual([418, "I'm a teapot", "yes", "short and stout"]);
        expect(await look("/teapot", "HEAD")).toEqual([418, "I'm a teapot", "yes", ""]);
        expect(await look("/empty", "GET")).toEqual([204, "No Content", null, ""]);
        expect(await look("/api", "DELETE")).toEqual([200, "OK", null, "first answers DELETE"]);
        expect(
            await tab.run(
                `fetch("/large").then(r => r.arrayBuffer()).then(b => { const u = new Uint8Array(b); return [u.length, u[0], u[65536 * 200], u[u.length - 1]] })`,
            ),
        ).toEqual([320 * 65_536, 0, 200, 319 % 256]);
        expect(
            await tab.run(`fetch("/length", { method: "POST", body: new Uint8Array(12_000_000) }).then(r => r.text())`),
        ).toBe("12000000");
        const before = seen.cancelled;
        await tab.run(
            `{ const c = new AbortController(); fetch("/endless", { signal: c.signal }).then(r => r.body.getReader().read()).then(() => c.abort()) }`,
        );
        await expect.poll(() => seen.cancelled).toBe(before + 1);
    });

    test("XMLHttpRequest goes through its states, converts responses and times out", async () => {
        await tab.open(5000, "/about?xhr");
        const send = (prepare: string) =>
            tab.run(`new Promise(resolve => { const x = new XMLHttpRequest(), events = [];
                x.onreadystatechange = () => events.push(x.readyState); x.onload = x.onerror = x.ontimeout = event => events.push(event.type);
                x.onloadend = () => resolve([[...new Set(events)].join(), x.status, x.getResponseHeader("X-Pot"), x.response]); ${prepare} })`);
        expect(await send(`x.open("GET", "/teapot"); x.send()`)).toEqual([
            "1,2,3,4,load",
            418,
            "yes",
            "short and stout",
        ]);
        expect(await send(`x.open("POST", "length"); x.responseType = "json"; x.send("äb")`)).toEqual([
            "1,2,3,4,load",
            200,
            null,
            3,
        ]);
        expect(await send(`x.open("GET", "/slow"); x.timeout = 1; x.send()`)).toEqual(["1,4,timeout", 0, null, ""]);
    });

    test("streamed events arrive one by one", async () => {
        await tab.open(5000, "/events-page");
        await tab.shown.locator("li:nth-child(3)").waitFor();
        expect(await tab.shown.locator("li").allTextContents()).toEqual(["1", "2", "3"]);
    });

    test("WebSockets carry text and bytes with the port's cookies, and close with the document", async () => {
        await tab.open(7000, "/token?socket");
        await tab.open(7000, "/chat");
        await expect
            .poll(() => tab.shown.locator("li").allTextContents())
            .toEqual([
                "open chat",
                "second /talk?room=1 localhost:7000 http://localhost:7000 token=socket",
                "Grüße",
                "70000",
                "4000 as asked true",
            ]);
        const first = (address: string) =>
            tab.run(
                `new Promise(resolve => { const s = new WebSocket("${address}"); s.onmessage = e => resolve(e.data); s.onclose = e => resolve(e.code) })`,
            );
        expect(await first("ws://localhost:8000/")).toBe(1006);
        seen.closedSockets.length = 0;
        expect(await first("ws://localhost:5000/left-open")).toMatch(
            /^first \/left-open localhost:5000 http:\/\/localhost:7000/,
        );
        await tab.open(7000, "/about");
        await expect.poll(() => seen.closedSockets).toContain("/left-open 1001");
        // the test of cookies expects none on this port
        await tab.run(`document.cookie = "token=; Path=/; Max-Age=0"`);
        await expect.poll(() => tab.run(`fetch("/who").then(r => r.text())`)).toContain(">nobody<");
    });

    test("another port of the guest: by fetch, XMLHttpRequest, a picture, also by an address made of its own host name", async () => {
        const own = `<script>const api = location.protocol + "//" + location.hostname + ":7000/api"</script>`;
        await tab.open(5000, pageOf(`<body>${own}`));
        expect(await tab.run(`fetch("http://localhost:7000/api").then(r => r.text())`)).toBe("second answers GET");
        expect(
            await tab.run(
                `fetch(new Request("http://127.0.0.1:7000/api", { method: "PUT", headers: { "X-Own": "1" }, body: "x" })).then(r => r.text())`,
            ),
        ).toBe("second answers PUT");
        expect(await tab.run(`fetch(api).then(r => r.text())`)).toBe("second answers GET");
        expect(
            await tab.run(
                `new Promise(resolve => { const x = new XMLHttpRequest(); x.onload = () => resolve(x.responseText); x.open("PUT", "http://localhost:7000/api"); x.send() })`,
            ),
        ).toBe("second answers PUT");
        expect(
            await tab.run(
                `new Promise(resolve => { const i = new Image(); i.onload = () => resolve(i.naturalWidth); i.src = "http://localhost:7000/static/dot.png" })`,
            ),
        ).toBe(1);
        expect(
            await tab.run(
                `new Promise(resolve => { document.body.insertAdjacentHTML("beforeend", '<img id="late" src="http://localhost:7000/static/dot.png">'); late.onload = () => resolve(late.naturalWidth) })`,
            ),
        ).toBe(1);
        expect(
            await tab.run(
                `fetch("http://localhost:8000/x").then(async r => [r.status, (await r.text()).split("\\n")[0]])`,
            ),
        ).toEqual([502, "Nothing is responding on port 8000 yet"]);
    });

    test("another port of the guest: by a frame, a form, a link, and by going there", async () => {
        const form = `<form method="post" action="http://localhost:7000/form"><input name="a" value="b"><button>Send</button></form>`;
        await tab.open(5000, pageOf(`<iframe src="http://localhost:7000/"></iframe>${form}`));
        await tab.shown.frameLocator("iframe").getByRole("heading", { name: "the other app" }).waitFor();
        await tab.press("button", "Send");
        await tab.arrives("7000 /form Form");
        expect(await tab.text("#got")).toContain("POST application/x-www-form-urlencoded http://localhost:5000 3 a=b");
        await tab.open(5000);
        await tab.press("link", "Other port");
        await tab.arrives("7000 / Other");
        await tab.request(
            5000,
            pageOf(`<script>setTimeout(() => (location = "http://localhost:7000/about"))</script>`),
        );
        await tab.arrives("7000 /about About");
    });

    test("an attachment is downloaded unchanged, and the page stays", async () => {
        await tab.open(5000, pageOf(`<a href="/attachment">Export</a>`));
        const download = tab.page.waitForEvent("download");
        await tab.press("link", "Export");
        expect((await download).suggestedFilename()).toBe("table.html");
        expect(await text(await (await download).createReadStream())).toBe("<p>a");
        expect(await tab.text("a")).toBe("Export");
    });

    test("nothing listens: which port, what to look at, and the page comes by itself once something does", async () => {
        await tab.open(8000);
        expect(await tab.text("h1")).toBe("Nothing is responding on port 8000 yet");
        expect(await tab.text("main")).toContain("docker ps");
        await tab.page.route("**/guest/8000/**", route =>
            route.continue({ url: route.request().url().replace("/guest/8000/", "/guest/7000/") }),
        );
        await tab.shown.getByRole("heading", { name: "the other app" }).waitFor();
        await tab.page.unrouteAll();
    });

    test("an error page that is on show follows a change of the theme", async () => {
        const choose = (theme: string) =>
            tab.page.evaluate(theme => {
                document.documentElement.style.colorScheme = theme;
                document.documentElement.dataset.theme = theme;
            }, theme);
        await tab.open(8000);
        for (const theme of ["dark", "light"]) {
            await choose(theme);
            await tab.shown.locator(`html[style*="color-scheme: ${theme}"]`).waitFor({ state: "attached" });
        }
    });

    test("a page that answers slowly comes, though the page before it tries again every few seconds", async () => {
        await tab.open(6000);
        await tab.request(5000, "/slow");
        await tab.arrives("5000 /slow Slow");
    });
}
