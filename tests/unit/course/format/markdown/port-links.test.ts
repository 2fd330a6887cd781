import { expect, test } from "vitest";
import { parseLink } from "../../../../../src/course/format/markdown/links";
import { renderMarkdown } from "../../../../../src/course/format/markdown/markdown";

test("a link to the preview may name a host", () => {
    expect(parseLink("port:node2:8080/a:1")).toStrictEqual({ kind: "port", port: 8080, path: "/a:1", on: "node2" });
    expect(parseLink("port:vm:80")).toStrictEqual({ kind: "port", port: 80, path: "/", on: "vm" });
    expect(parseLink("port:8080/a:1")).toStrictEqual({ kind: "port", port: 8080, path: "/a:1" });
});

test("only a link that names a host is marked with one", () => {
    expect(renderMarkdown("[a](port:node2:80)")).toContain('data-port="80" data-path="/" data-on="node2">');
    expect(renderMarkdown("[a](port:80)")).toContain('data-port="80" data-path="/">');
});

test.each(["port:node4:80", "port:node2", "port:node2:0", "port::80"])("%s is no link", address => {
    expect(parseLink(address)).toBeUndefined();
});
