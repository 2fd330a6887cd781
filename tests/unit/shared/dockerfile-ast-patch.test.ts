import { expect, test, vi } from "vitest";
import { parseDockerfile } from "../../../src/course/checks/kinds/file/parse-dockerfile";

test.each(["", "\uFEFF"])("a Dockerfile that begins with %j is parsed without Node's Buffer", start => {
    vi.stubGlobal("Buffer", undefined);
    try {
        expect(parseDockerfile(`${start}FROM busybox`)).toMatchObject([{ name: "FROM", arguments: "busybox" }]);
    } finally {
        vi.unstubAllGlobals();
    }
});
