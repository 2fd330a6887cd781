import { expect, onTestFinished, test } from "vitest";
import { publishSettings } from "../../../../src/cli/publishing/options";
import { embedLabels } from "../../../../src/hosting/server/catalog-build";
import { buildEmbedScript } from "../../../../src/hosting/server/embed-build";
import { openPublished } from "../../../../src/cli/publishing/served";
import { startServer, type ServerOptions } from "../../../../src/hosting/server/server";
import { openClass, temporaryFolder } from "../../classroom/server/test-class";

const originsOf = (given?: string[]) => publishSettings({ "embed-origin": given }).embedOrigins;

test("embed.js is under 15 KB, even from a host that does not compress", async () => {
    expect(Buffer.byteLength(await buildEmbedScript(embedLabels()))).toBeLessThan(15_000);
});

test("--embed-origin takes origins as browsers write them", () => {
    expect(originsOf()).toBeUndefined();
    expect(originsOf(["self"])).toEqual([]);
    expect(originsOf(["https://A.example:443/", "https://a.example", "http://localhost:8000"])).toEqual([
        "https://a.example",
        "http://localhost:8000",
    ]);
});

test.each(["", "*", "a.example", "https://*.example", "https://a.example/slides", "https://a;b", "ftp://a.example"])(
    "--embed-origin %j is refused",
    text => expect(() => originsOf([text])).toThrow(expect.objectContaining({ code: "embed.origin" })),
);

test("--embed-origin any does not silently widen a list", () => {
    expect(() => originsOf(["any", "https://a.example"])).toThrow("cannot be combined");
});

/** What the browser enforces, and what the embedded page checks. */
async function admitted(url: string): Promise<unknown[]> {
    const policy = (await fetch(`${url}embed.html`)).headers.get("Content-Security-Policy")!;
    const config = (await (await fetch(`${url}config.json`)).json()) as { embedOrigins?: string[] };
    return [/frame-ancestors ([^;]+)/.exec(policy)?.[1], config.embedOrigins];
}

async function serve(given: string[] | undefined, site?: ServerOptions["site"]): Promise<string> {
    const published = await openPublished([], publishSettings({ "embed-origin": given }));
    const server = await startServer(await published({ port: 0, dist: temporaryFolder(), image: "", site }));
    onTestFinished(() => server.close());
    return server.url;
}

test.each([
    [undefined, ["'self'", []]],
    [["https://a.example"], ["'self' https://a.example", ["https://a.example"]]],
    [["any"], [undefined, undefined]],
])("a server with --embed-origin %j admits %j", async (given, expected) => {
    expect(await admitted(await serve(given))).toEqual(expected);
});

test.each([
    [undefined, undefined, ["'self'", []]],
    [["https://a.example"], undefined, ["'self' https://a.example", ["https://a.example"]]],
    [["https://a.example"], ["any"], [undefined, undefined]],
])("the server of a site written for %j, started with %j, admits %j", async (embedOrigins, given, expected) => {
    const site = { publishes: async () => true, config: async () => ({ embedOrigins }) };
    expect(await admitted(await serve(given, site))).toEqual(expected);
});

test("a class admits only itself", async () => {
    expect(await admitted((await openClass()).url)).toEqual(["'self'", []]);
});
