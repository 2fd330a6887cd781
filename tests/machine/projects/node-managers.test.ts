// @tests-packs node npm
/** pnpm, Corepack and yarn 4: the ways to install them, and their lockfiles. Stand-ins are off. */
import { expect, test } from "vitest";
import { readLock } from "../../../src/image/builder/pins/lock";
import { nativeIfPossible } from "../machine";
import { useGuest } from "../test-guest";

const { sh } = useGuest({ native: nativeIfPossible });
const inNode = (lines: string) => sh(`docker run -q --rm -i -w /tide node:20-slim bash -e <<'END'\n${lines}\nEND`);

/** esbuild has an optional package for each platform. */
const project = (more: object = {}): string =>
    `echo '${JSON.stringify({ name: "tide", dependencies: { "@koa/router": "*", esbuild: "*", lodash: "4" }, ...more })}' >package.json`;

const REQUIRES = `node -p 'require("lodash").sum([40, 2])'`;

async function pinned(name: string): Promise<{ version: string; sha512: string }> {
    const { version, integrity } = (await readLock()).npm.find(one => one.name === name)!;
    return { version, sha512: Buffer.from(integrity.replace("sha512-", ""), "base64").toString("hex") };
}

test("pnpm from npm writes a lockfile without addresses, installs from it, and names what is missing", async () => {
    const said = await inNode(`${project()}
npm install -g pnpm && pnpm install --lockfile-only && cat pnpm-lock.yaml
pnpm install --frozen-lockfile && ${REQUIRES}
! pnpm add lodsah
rm -r node_modules && sed -Ei 's/(lodash@|version: )4\\.[0-9]+\\./\\14.0./' pnpm-lock.yaml && ! pnpm install --frozen-lockfile`);
    expect(said).toContain("@esbuild/darwin-arm64");
    expect(said).not.toContain("tarball:");
    expect(said).toMatch(/^42$/m);
    expect(said).toContain("Did you mean lodash?");
    expect(said).toMatch(/lodash-4\.0\.\d+\.tgz is not in this sandbox, which has lodash 4/);
});

test("Corepack checks the hash in packageManager, and names a version that is missing", async () => {
    const { version, sha512 } = await pinned("pnpm");
    const said = await inNode(`corepack enable
${project({ packageManager: `pnpm@${version}+sha512.${"0".repeat(128)}` })} && ! pnpm --version
${project({ packageManager: "pnpm@9.0.0" })} && ! pnpm --version
${project({ packageManager: "pnpm@12.0.0" })} && ! pnpm --version
${project({ packageManager: `pnpm@${version}+sha512.${sha512}` })} && pnpm --version`);
    expect(said).toContain("Mismatch hashes");
    expect(said).toMatch(/pnpm@9\.0\.0 is not in this sandbox\. Ask for pnpm@9\.\d+/);
    expect(said).toMatch(/pnpm@12\.0\.0 cannot run on this sandbox's Node\.js 20\. Ask for pnpm@10\./);
    expect(said.split("\n").at(-1)).toBe(version);
});

test("Corepack prepares the latest pnpm and yarn, also after its own upgrade", async () => {
    const said = await inNode(`npm install -g corepack@latest && corepack enable
corepack prepare pnpm@latest yarn@stable --activate && echo "$(pnpm --version) $(yarn --version)"`);
    expect(said).toMatch(/^10\.\S+ 4\.\S+$/m);
});

test("an upgrade of npm itself names the limit", async () => {
    expect(await inNode("! npm install -g npm@latest")).toContain("the node image has npm 10");
});

test("without a command, the entrypoint starts node", async () => {
    expect(await inNode("echo 'console.log(6 * 7)' | docker-entrypoint.sh")).toBe("42");
});

test("yarn 1 under Corepack writes a lockfile that other computers can use", async () => {
    const said = await inNode(`${project()} && corepack enable && yarn install && grep resolved yarn.lock`);
    expect(said).toMatch(/resolved "https:/);
    expect(said).not.toMatch(/resolved "http:/);
});

test.each([
    "yarn set version stable",
    "corepack enable && yarn set version berry",
    "corepack enable && corepack use yarn@4",
])("after `%s`, yarn 4 writes a lockfile without addresses, and installs from it", async command => {
    const said = await inNode(`${project()} && ${command}
yarn --version && yarn install && cat yarn.lock
yarn cache clean --all && yarn install --immutable && yarn ${REQUIRES}`);
    expect(said).toMatch(/^4\.\d+\.\d+$/m);
    expect(said).toContain("@esbuild/darwin-arm64");
    expect(said).not.toContain("__archiveUrl");
    expect(said).toMatch(/42$/);
});
