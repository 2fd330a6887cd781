// @tests-packs npm
import { expect, test } from "vitest";
import { nativeIfPossible } from "../machine";
import { useGuest } from "../test-guest";

interface Packument {
    versions: Record<string, { dependencies: Record<string, string>; dist: { tarball: string; integrity: string } }>;
    "dist-tags": { latest: string };
}

const { sh } = useGuest({ native: nativeIfPossible });

test("the tarball of express arrives whole, and the registry has its dependencies", async () => {
    const { versions, "dist-tags": tags } = JSON.parse(
        await sh("curl -sS --fail -H 'Accept: application/vnd.npm.install-v1+json' http://node.lab/express"),
    ) as Packument;
    const { dependencies, dist } = versions[tags.latest]!;
    expect(Object.keys(dependencies).length).toBeGreaterThan(20);
    const sum = Buffer.from(dist.integrity.replace("sha512-", ""), "base64").toString("hex");
    expect(await sh(`curl -sS --fail ${dist.tarball} | sha512sum`)).toBe(`${sum}  -`);
    const addresses = Object.keys(dependencies).map(name => `http://node.lab/${name}/latest`);
    await sh(`curl -sS --fail --fail-early -o /dev/null ${addresses.join(" -o /dev/null ")}`);
});
