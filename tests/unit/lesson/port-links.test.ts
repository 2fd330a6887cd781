import { expect, test } from "vitest";
import { parseLink } from "../../../src/lesson/links";

test("a link to the preview may name a host", () => {
    expect(parseLink("port:node2:8080/a:1")).toStrictEqual({ kind: "port", port: 8080, path: "/a:1", on: "node2" });
    expect(parseLink("port:vm:80")).toStrictEqual({ kind: "port", port: 80, path: "/", on: "vm" });
    expect(parseLink("port:8080/a:1")).toStrictEqual({ kind: "port", port: 8080, path: "/a:1" });
});

test.each(["port:node4:80", "port:node2", "port:node2:0", "port::80"])("%s is no link", address => {
    expect(parseLink(address)).toBeUndefined();
});
