import { expect, test } from "vitest";
import { parseLinkTarget, parseTarget } from "../../../../src/web/ui/preview/preview-view.svelte";

test.each([
    ["http://localhost:5000/a?b=c#d", { port: 5000, path: "/a?b=c#d" }],
    ["http://127.0.0.1:8080", { port: 8080, path: "/" }],
    ["http://0.0.0.0:8000/", { port: 8000, path: "/" }],
    ["http://[::1]:3000/x", { port: 3000, path: "/x" }],
    ["http://localhost/", { port: 80, path: "/" }],
    ["https://docs.docker.com/", undefined],
    ["no address", undefined],
])("a terminal's link to %s means the guest's %j", (address, target) =>
    expect(parseLinkTarget(address)).toEqual(target),
);

test.each([
    ["localhost:8080?x=1", { port: 8080, path: "/?x=1" }],
    ["http://127.0.0.1:8080#top", { port: 8080, path: "/#top" }],
    ["8080?x=1", { port: 8080, path: "/?x=1" }],
    ["localhost?x=1", { port: 80, path: "/?x=1" }],
    ["localhost:8080/a?x=1", { port: 8080, path: "/a?x=1" }],
    ["/a", { port: 5000, path: "/a" }],
    ["?x=1", { port: 5000, path: "/?x=1" }],
    ["example.org?x=1", undefined],
])("%s, typed while port 5000 is shown, means %j", (typed, target) => expect(parseTarget(typed, 5000)).toEqual(target));
