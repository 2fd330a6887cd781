import { expect, test } from "vitest";
import { startMirror, startUpstream, status } from "./upstream";

const ZIP = "/a.example/large/@v/v1.0.0.zip";
const MOD = "/a.example/large/@v/v1.0.0.mod";
const refused = { code: "mirror.other-host" };

test("that redirect is one hop, for archives, with the same protocol and no credentials", async () => {
    const third = await startUpstream({ "/a.zip": "archive" });
    const target = `${third.url}a.zip`;
    const storage = await startUpstream({ "/a.zip": status(302, { Location: target }) });
    for (const [path, Location] of [
        [ZIP, `${storage.url}a.zip`],
        [MOD, target],
        [ZIP, target.replace("http:", "https:")],
        [ZIP, target.replace("//", "//user:word@")],
    ] as const) {
        const { url } = await startUpstream({ [path]: status(302, { Location }) });
        const { read } = await startMirror({ go: { url, redirectsArchives: true } });
        await expect(read(`go${path}`)).rejects.toMatchObject(refused);
    }
    expect(third.paths()).toEqual([]);
});
