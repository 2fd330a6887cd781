/** From the command line and the host's configuration to the upstreams. */
import { expect, test } from "vitest";
import { mirrorSettings } from "../../../../src/cli/mirror";
import { mirrorOfCentral, type HostClients } from "../../../../src/hosting/mirror/host-clients";
import { KINDS, type Upstream } from "../../../../src/hosting/mirror/upstream";
import { chooseUpstreams } from "../../../../src/hosting/mirror/upstreams";

const absent = Object.fromEntries(
    KINDS.map(kind => [kind, (): Promise<Upstream> => Promise.reject(new Error("not installed"))]),
) as HostClients;

test.each([
    [["*", "central"], "1"],
    [["other", "a, external:*"], "1"],
    [["*,!central", "other"], undefined],
])("of Maven's mirrors for %j, Central's is %s", (mirrors, url) => {
    const entries = mirrors.map((of, at) => `<mirror><mirrorOf>${of}</mirrorOf><url> ${at} </url></mirror>`);
    const comment = "<!-- <mirror><mirrorOf>central</mirrorOf><url>sample</url></mirror> -->";
    expect(mirrorOfCentral(`<settings><mirrors>${comment}${entries.join("")}</mirrors></settings>`)).toBe(url);
});

test("an upstream that is configured with a login is left out, and the login is not printed", async () => {
    const { upstreams, lines } = await chooseUpstreams(
        { from: {}, allow: [] },
        {
            ...absent,
            pypi: async () => ({ url: "https://me:secret@index.example/simple" }),
            maven: async () => ({ url: "https://repo.example/?key=secret" }),
            go: async () => ({ url: "direct" }),
        },
    );
    expect(upstreams).toEqual({});
    expect(lines[1]).toBe(
        "pypi    off: the configured address has credentials or a query. Name an upstream with --mirror-from pypi=URL",
    );
    expect(lines.join()).not.toContain("secret");
});

test("the command line replaces an address, and private names stay private", async () => {
    const configured = async () => ({ url: "https://a.example", origins: ["https://b.example"], private: ["@ours"] });
    const settings = mirrorSettings("serve", {
        mirror: true,
        "mirror-from": ["npm=https://c.example/npm", "pypi=off", "maven=https://d.example"],
        "mirror-allow": ["https://e.example"],
    })!;
    const { upstreams } = await chooseUpstreams(settings, { ...absent, npm: configured, pypi: configured });
    expect(upstreams).toEqual({
        npm: { url: "https://c.example/npm/", origins: ["https://e.example"], private: ["@ours"] },
        maven: { url: "https://d.example/", origins: ["https://e.example"] },
    });
    expect(mirrorSettings("serve", {})).toBeUndefined();
});

test.each([
    ["apt's source", {}, true, "https://security.example/debian-security/"],
    ["beside the main one, if apt has none", {}, false, "https://a.example/debian-security/"],
    ["beside a named main one", { debian: "https://b.example/debian" }, true, "https://b.example/debian-security/"],
    ["the named one", { debian: "off", "debian-security": "https://c.example/s" }, true, "https://c.example/s/"],
    ["off with the main one", { debian: "off" }, true, undefined],
])("Debian's security archive is %s", async (_, from, isInApt, url) => {
    const clients = {
        ...absent,
        debian: async () => ({ url: "https://a.example/debian" }),
        ...(isInApt && { "debian-security": async () => ({ url: "https://security.example/debian-security" }) }),
    };
    const { upstreams } = await chooseUpstreams({ from, allow: [] }, clients);
    expect(upstreams["debian-security"]?.url).toBe(url);
});

test.each([
    [{ mirror: false, "mirror-size": "5" }, "--mirror-size needs --mirror"],
    [{ "mirror-size": "0" }, "whole number of MB"],
    [{ "mirror-size": "2GB" }, "whole number of MB"],
    [{ "mirror-from": ["cargo=https://a.example"] }, "the kinds are npm, pypi"],
    [{ "mirror-from": ["npm=a.example"] }, "is not an http or https URL"],
    [{ "mirror-from": ["npm=https://me:pw@a.example"] }, "has credentials"],
    [{ "mirror-allow": ["*"] }, "a scheme and a host"],
    [{ "mirror-allow": ["https://a.example/path"] }, "a scheme and a host"],
])("%j is refused", (values, words) => {
    expect(() => mirrorSettings("serve", { mirror: true, ...values })).toThrow(words);
});
