import { expect, test } from "vitest";
import { COMMAND_LIMIT, LINK_LIMIT, readLink, writeLink, type Link } from "../../../../src/course/links/link";

const code = (code: string) => expect.objectContaining({ code }) as Error;

test("a link is read as it was written, and survives a URL parser and Markdown", () => {
    const link: Link = {
        content: { url: "https://example.org/a%2Fb (1).zip?x=1&y=a+b" },
        cluster: "kafka",
        command: `echo "größe: 100%3A" && (ls #1) | tee a+b`,
    };
    const hash = writeLink(link);
    expect(readLink(new URL(hash, "https://example.org").hash)).toEqual(link);
    expect(hash).not.toMatch(/[\s()<>"]/);
    expect(hash).toContain("url=https://example.org/");
});

test.each([".", ")", ",", ").", "!", "%22", "%3E", "%E3%80%82"])("a link that is followed by %s is the same", sign => {
    for (const content of [{ files: "H4sI-A_" }, { url: "https://github.com/ada/shop" }, { url: "labs/a_(b)" }])
        expect(readLink(writeLink({ content, command: "docker build ." }) + sign)).toEqual({
            content,
            command: "docker build .",
        });
    expect(readLink(`#/open?url=a.zip&cluster=kafka${sign}`).cluster).toBe("kafka");
});

test("a command at the end of a link keeps its last sign", () => {
    expect(readLink("#/open?url=a.zip&run=docker+build+.").command).toBe("docker build .");
});

test.each(["&amp;", "&amp;amp;", "&amp%3B"])("a link whose & has become %s is the same", escaped => {
    const link: Link = { content: { url: "a.zip?x=1&amp;y" }, cluster: "kafka", command: "echo '&amp;' && ls" };
    expect(readLink(writeLink(link).replaceAll("&", escaped))).toEqual(link);
});

test("a link written by hand needs no version, and unknown fields are ignored", () => {
    expect(readLink("#/open?url=https://github.com/a/b&utm_source=mail")).toEqual({
        content: { url: "https://github.com/a/b" },
    });
});

test.each([
    ["#/open", "link.damaged"],
    ["#/open?v=1&files=", "link.damaged"],
    ["#/open?v=one&url=a.zip", "link.damaged"],
    ["#/open?v=1&url=a.zip&files=AAAA", "link.damaged"],
    ["#/open?v=2&anything=else", "link.newer"],
    ["#/open?cluster=nomad&url=a.zip", "link.newer"],
    ["#/open?cluster=__proto__&url=a.zip", "link.newer"],
])("%s is refused: %s", (hash, wanted) => {
    expect(() => readLink(hash)).toThrow(code(wanted));
});

test.each([
    "ls\nrm -r .",
    "ls\rrm -r .",
    "rm -r .\u0015ls",
    "ls \u001b[8mx",
    "ls\tx",
    "ls \u202Ex",
    "l\u200Bs",
    "ls\u2028x",
    "ls \u3164x",
])("a command cannot hide anything: %j", command => {
    expect(() => readLink(`#/open?url=a.zip&run=${encodeURIComponent(command)}`)).toThrow(code("link.bad-command"));
    expect(() => writeLink({ content: { url: "a.zip" }, command })).toThrow(code("link.bad-command"));
});

test("a command and a link may be as long as their limits, and no longer", () => {
    const withCommand = (length: number) => `#/open?url=a.zip&run=${"x".repeat(length)}`;
    expect(readLink(withCommand(COMMAND_LIMIT)).command).toHaveLength(COMMAND_LIMIT);
    expect(() => readLink(withCommand(COMMAND_LIMIT + 1))).toThrow(code("link.bad-command"));
    const files = "A".repeat(LINK_LIMIT - "#/open?v=1&files=".length);
    const longest = writeLink({ content: { files } });
    expect(readLink(longest).content).toEqual({ files });
    expect(() => readLink(`${longest}A`)).toThrow("32,001 characters, and the limit is 32,000");
    expect(() => writeLink({ content: { files: `${files}A` } })).toThrow(code("link.too-large"));
});
