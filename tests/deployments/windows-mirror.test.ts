/** The mirror in Node.js for Windows, which has no xz program and other rules for files that are open. */
// @debian wine wine64
import { readdirSync, renameSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { digestOf } from "../../src/sandbox/internet/hub/digest";
import { root } from "../../src/shared/node/project";
import { step, WHOLE_LESSON } from "../browser/step";
import { copyProject } from "../suites/copy-project";
import { DEB, debianFiles } from "../unit/hosting/mirror/debian-files";
import { mavenFiles, npmFiles, scratch, startUpstream } from "../unit/hosting/mirror/upstream";
import { wine } from "./other-systems/hosts";
import { run } from "./programs";

const LIMIT = 200_000;
const digestOfText = (text: string): string => digestOf(Buffer.from(text));

test("the mirror fetches, caches and evicts under Wine", { timeout: WHOLE_LESSON }, async ({ onTestFinished }) => {
    const folder = scratch();
    const project = join(folder, "my clone");
    renameSync(copyProject(), project);
    await run(["cp", "--archive", join(root, "node_modules"), project], { cwd: folder });
    const host = await wine(folder, project);
    onTestFinished(async () => void (await host.close!()));

    const large = Object.fromEntries([1, 2, 3, 4].map(major => [`${major}.0.0`, `${major}`.repeat(LIMIT * 0.4)]));
    // Windows has no file of either name, and cannot tell the two jars apart
    const jars = { "org/aux/1/aux-1.jar": "lower", "org/AUX/1/AUX-1.jar": "upper" };
    const upstream = await startUpstream({
        ...debianFiles({ packing: "xz" }),
        ...npmFiles("@scope/con", { "1.0.0": "scoped" }),
        ...npmFiles("large", large),
        ...mavenFiles(jars),
    });
    const { url } = upstream;
    const upstreams = JSON.stringify({ npm: { url }, maven: { url }, debian: { url: `${url}debian/` } });
    async function expectFiles(files: Record<string, string>): Promise<void> {
        const main = "tests/deployments/other-systems/mirror-main.ts";
        const printed = await host.node(main, `${LIMIT}`, upstreams, ...Object.keys(files));
        expect(printed.trim().split("\n")).toEqual(Object.values(files).map(digestOfText));
    }

    const small = {
        [`debian/${DEB}`]: "deb",
        "npm/@scope/con/1.0.0.tgz": "scoped",
        ...Object.fromEntries(Object.entries(jars).map(([path, text]) => [`maven/${path}`, text])),
    };
    await step("fetches packages", () => expectFiles(small));
    await step("has them after a restart", async () => {
        upstream.asked.length = 0;
        await expectFiles(small);
        expect(upstream.paths().filter(path => /\.(deb|tgz|jar)$/.test(path))).toEqual([]);
    });
    await step("serves more at once than its cache holds", async () => {
        const files = Object.entries(large).map(([version, text]) => [`npm/large/${version}.tgz`, text] as const);
        await expectFiles(Object.fromEntries(files));
        const cache = join(host.cache, "mirror");
        const sizes = readdirSync(cache).map(name => statSync(join(cache, name)).size);
        expect(sizes.reduce((sum, size) => sum + size)).toBeLessThanOrEqual(LIMIT);
    });
});
