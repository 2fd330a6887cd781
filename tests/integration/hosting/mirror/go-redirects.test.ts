import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { hostClients } from "../../../../src/hosting/mirror/host-clients";
import { KINDS } from "../../../../src/hosting/mirror/upstream";
import { chooseUpstreams } from "../../../../src/hosting/mirror/upstreams";
import { scratch, startMirror, startUpstream, status } from "../../../unit/hosting/mirror/upstream";

const ZIP = "/a.example/large/@v/v1.0.0.zip";
const refused = { code: "mirror.other-host" };

afterEach(() => vi.unstubAllEnvs());

test("only Go's default proxy may redirect an archive to its storage host", async () => {
    const storage = await startUpstream({ "/signed": "archive" });
    const files = { [ZIP]: status(302, { Location: `${storage.url}signed` }) };
    const [standard, other] = [await startUpstream(files), await startUpstream(files)];
    const goRoot = scratch();
    writeFileSync(join(goRoot, "go.env"), `GOPROXY=${standard.origin},direct\n`);
    vi.stubEnv("GOROOT", goRoot);
    vi.stubEnv("GOSUMDB", "off");
    async function read(configured: string, go?: string): Promise<string> {
        vi.stubEnv("GOPROXY", configured);
        const from = { ...Object.fromEntries(KINDS.map(kind => [kind, "off"])), go };
        const { upstreams } = await chooseUpstreams({ from, allow: [] }, hostClients);
        return (await startMirror(upstreams)).read(`go${ZIP}`);
    }

    await expect(read(other.origin)).rejects.toMatchObject(refused);
    await expect(read(standard.origin, other.origin)).rejects.toMatchObject(refused);
    expect(storage.paths()).toEqual([]);
    expect(await read(standard.origin)).toBe("archive");
});
