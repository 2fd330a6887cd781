import { beforeEach, expect, test } from "vitest";
import { readGitHubFolder } from "../../../../src/course/links/github";
import { sourceOf, type GitHubSource } from "../../../../src/course/links/source";
import { decodeText } from "../../../../src/shared/bytes/bytes";
import { MockGitHub } from "../../../links/mock-github";
import { networkOf, SITE } from "./network";

let github: MockGitHub;
let downloaded: string[];

beforeEach(() => {
    downloaded = [];
    github = new MockGitHub("ada/shop", {
        main: {
            "README.md": "read me",
            "labs/web/compose.yaml": "on main",
            "labs/web/bin/a #1?.sh": ["go", "100755"],
            "labs/web/current": ["bin", "120000"],
            "labs/web/vendor": ["", "160000"],
            "labs/web/node_modules/a.js": "generated",
            "labs/web-old/compose.yaml": "a neighbour",
        },
        "fix/ports": { "labs/web/compose.yaml": "on the branch" },
        large: { data: "x".repeat(21 << 20) },
    });
});

async function open(path: string) {
    const network = networkOf(request => {
        if (request.url.includes("//raw.")) downloaded.push(request.url);
        return github.respond(request);
    });
    const { files, leftOut } = await readGitHubFolder(network, sourceOf(`github.com/${path}`, SITE) as GitHubSource);
    return { leftOut, files: files.map(({ path, bytes, executable }) => [path, decodeText(bytes), executable]) };
}

const WEB = {
    files: [
        ["compose.yaml", "on main", false],
        ["bin/a #1?.sh", "go", true],
    ],
    leftOut: ["node_modules", "current", "vendor"],
};

test("a folder takes two requests to the API, and only its own files are downloaded", async () => {
    expect(await open("ada/shop/tree/main/labs/web")).toEqual(WEB);
    expect([github.remaining, downloaded.length]).toEqual([58, 2]);
});

test("a commit takes one", async () => {
    expect(await open(`ada/shop/tree/${github.commitOf("main")}/labs/web`)).toEqual(WEB);
    expect(github.remaining).toBe(59);
});

test("a repository is its default branch, and a branch may have a slash", async () => {
    expect((await open("ada/shop")).files).toContainEqual(["labs/web/compose.yaml", "on main", false]);
    expect((await open("ada/shop/tree/fix/ports/labs/web")).files).toEqual([["compose.yaml", "on the branch", false]]);
});

test("a small folder of a repository whose tree is truncated is whole, and a truncated folder is refused", async () => {
    github.treeLimit = 7;
    expect(await open("ada/shop/tree/main/labs/web")).toEqual(WEB);
    for (const path of ["ada/shop", "ada/shop/tree/main/labs"])
        await expect(open(path)).rejects.toMatchObject({ code: "link.too-large" });
});

test.each([
    ["ada/private", "link.missing"],
    ["ada/shop/tree/gone/labs", "link.missing"],
    ["ada/shop/tree/main/labs/we", "link.missing"],
    ["ada/shop/tree/large", "transfer.too-large"],
])("%s is refused before any file is downloaded: %s", async (path, code) => {
    await expect(open(path)).rejects.toMatchObject({ code });
    expect(downloaded).toEqual([]);
});

test("the rate limit says when to come back", async () => {
    github.remaining = 1;
    await expect(open("ada/shop")).rejects.toMatchObject({
        code: "link.rate-limited",
        advice: expect.stringContaining("in 10 min") as string,
    });
});

test.each([
    ["with status 429", () => new Response("", { status: 429, headers: { "retry-after": "120" } }), "in 2 min"],
    ["without the CORS header", () => Promise.reject(new TypeError("Failed to fetch")), "download the files yourself"],
])("raw files that are refused halfway %s name the rate limit", async (_name, refuse, advice) => {
    let served = 0;
    const network = networkOf(request =>
        request.url.includes("//raw.") && served++ > 0 ? refuse() : github.respond(request),
    );
    const source = sourceOf("github.com/ada/shop/archive/main.zip", SITE) as GitHubSource;
    await expect(readGitHubFolder(network, source)).rejects.toMatchObject({
        message: expect.stringContaining("too many requests from your network") as string,
        advice: expect.stringContaining(advice) as string,
    });
});
