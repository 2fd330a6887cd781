/** Links are in mails, slides and READMEs for years. Each version's fixture was written by the code that introduced it. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { unpackFiles } from "../../../src/course/links/inline-files";
import { readLink } from "../../../src/course/links/link";
import { sourceOf } from "../../../src/course/links/source";
import { encodeText } from "../../../src/shared/bytes/bytes";
import { fixture, releasesWith } from "./releases";

const links = JSON.parse(readFileSync(new URL("links-1.json", import.meta.url), "utf8")) as Record<
    "workspace" | "github" | "zip" | "course",
    string
>;

test("a link of version 1 with files opens whole", async () => {
    const { content, ...rest } = readLink(links.workspace);
    expect(rest).toEqual({ cluster: "swarm", command: "docker compose up -d && echo 'größe: 100%'" });
    expect(await unpackFiles((content as { files: string }).files)).toEqual({
        files: [
            {
                path: "compose.yaml",
                bytes: encodeText("services:\r\n  web:\r\n    image: nginx\r\n"),
                executable: false,
            },
            { path: "bin/größe", bytes: Uint8Array.of(0, 255, 254, 10), executable: true },
        ],
        folders: ["data", "bin"],
        leftOut: [],
    });
});

test.each([
    ["github", "https://github.com/ada/shop/tree/main/labs/web"],
    ["zip", "https://example.org/docker/labs/one.zip?a=1&b=2"],
    ["course", "https://example.org/lab.drydock"],
] as const)("a link of version 1 to a source opens it: %s", (kind, href) => {
    const { url } = readLink(links[kind]).content as { url: string };
    const source = sourceOf(url, new URL("https://example.org/docker/"));
    expect([source.kind, source.url.href]).toEqual([kind, href]);
});

test.each(releasesWith("link.txt"))("a link of %s opens whole", async release => {
    const { content, command } = readLink(readFileSync(fixture(release, "link.txt"), "utf8"));
    expect(command).toBe("./run.sh");
    expect(await unpackFiles((content as { files: string }).files)).toEqual({
        files: [{ path: "run.sh", bytes: encodeText("echo größe\n"), executable: true }],
        folders: ["data"],
        leftOut: [],
    });
});
