// @tests-packs node npm
/** Node.js projects as they are written for other computers, and lockfiles that go back there. */
import { describe, expect, test } from "vitest";
import { nativeIfPossible } from "../machine";
import { useGuest, type TestGuest } from "../test-guest";

const inProject = ({ sh }: TestGuest, files: Record<string, string | object>, lines: string) => {
    const writes = Object.entries(files).map(
        ([name, content]) =>
            `cat >${name} <<'FILE'\n${typeof content === "string" ? content : JSON.stringify(content)}\nFILE`,
    );
    return sh(`cd $(mktemp -d)\n${writes.join("\n")}\ncat >run.sh <<'FILE'\n${lines}\nFILE
docker run -q --rm -v $PWD:/app -w /app node:20-slim bash -e run.sh`);
};

const versionOf = (name: string) => `node -p 'require("./node_modules/${name}/package.json").version'`;
const integrity = `sha512-${"A".repeat(86)}==`;
const tarball = (name: string, version: string) => `https://registry.example/npm/${name}/-/${name}-${version}.tgz`;

/** The range also allows Express 5, and nobody has the devDependency. */
const manifest = { license: "MIT", dependencies: { express: ">=4" }, devDependencies: { "no-such-linter": "^1.0.0" } };
const express = { version: "4.17.0", resolved: tarball("express", "4.17.0"), integrity };
const linter = { version: "1.0.0", integrity, dev: true };
const foreign = {
    "package.json": manifest,
    "package-lock.json": {
        lockfileVersion: 3,
        packages: { "": manifest, "node_modules/express": express, "node_modules/no-such-linter": linter },
    },
};
const ofNpm6 = {
    "package.json": manifest,
    "package-lock.json": { lockfileVersion: 1, requires: true, dependencies: { express, "no-such-linter": linter } },
};
const ofYarn = {
    "package.json": manifest,
    "yarn.lock": `# yarn lockfile v1\n\n"express@>=4":\n  version "4.17.0"\n  resolved "${express.resolved}"\n\nno-such-linter@^1.0.0:\n  version "1.0.0"\n  resolved "${tarball("no-such-linter", "1.0.0")}"`,
};

describe("with stand-ins", () => {
    const guest = useGuest({ native: nativeIfPossible, standIns: true });

    test.each([
        ["npm ci --omit=dev", foreign],
        ["NODE_ENV=production npm install", foreign],
        ["npm ci --only=production", ofNpm6],
        ["yarn install --production --frozen-lockfile", ofYarn],
    ])("%s installs near a foreign lockfile, leaves it alone, and tells the page", async (command, files) => {
        const said = await inProject(
            guest,
            files,
            `sha1sum * >/tmp/before\n${command}\nsha1sum -c /tmp/before\nnode -e 'require("express")()'\n${versionOf("express")}`,
        );
        expect(said).toMatch(/Replaced: express 4\.17\.0 by (4\.\S+)[^]*\n\1$/);
        expect(guest.asked).toContainEqual(expect.stringMatching(/^POST .*name=express&asked=4\.17\.0&.* 200$/));
    });

    test("npm ci still refuses a missing or outdated lockfile", async () => {
        const files = { ...foreign, "package.json": { dependencies: { ws: "*" } } };
        expect(await inProject(guest, files, "npm ci || rm package-lock.json\n! npm ci")).toMatch(
            /Missing: ws@[^]*with an existing package-lock\.json/,
        );
    });

    test("a missing devDependency matters only if it is to be installed", async () => {
        const files = { "package.json": { ...manifest, dependencies: { ws: "*" } } };
        expect(await inProject(guest, files, "npm install --omit=dev\nls node_modules\n! npm install")).toMatch(
            /^ws$[^]*404.*no-such-linter is not in this sandbox/m,
        );
    });

    test("a React app for a newer Vite builds, and its lockfile lists esbuild for other systems", async () => {
        const files = {
            "package.json": {
                type: "module",
                dependencies: { react: "^18.2.0", "react-dom": "^18.2.0" },
                devDependencies: { vite: "^5.2.0", "@vitejs/plugin-react": "^4.2.1" },
            },
            "vite.config.js": 'import react from "@vitejs/plugin-react"; export default { plugins: [react()] };',
            "index.html": '<script type="module" src="/main.jsx"></script>',
            "main.jsx": 'import { createRoot } from "react-dom/client"; createRoot(document.body).render(<p>Ahoy</p>);',
        };
        expect(
            await inProject(
                guest,
                files,
                `npm install\nnpx vite build\ngrep -o 'children:"Ahoy"' dist/assets/*.js\ngrep node_modules/@esbuild/darwin package-lock.json`,
            ),
        ).toMatch(/children:"Ahoy"\n.*darwin-arm64/);
    });
});

describe("without stand-ins", () => {
    const guest = useGuest({ native: nativeIfPossible });

    test("a foreign lockfile fails, with advice", async () => {
        expect(await inProject(guest, foreign, "! npm ci --omit=dev")).toMatch(
            /express-4\.17\.0\.tgz is not in this sandbox.*turn on stand-ins/,
        );
    });

    test.each([
        ["package-lock.json", "npm install", "npm ci --cache /tmp/empty"],
        ["yarn.lock", "yarn", "yarn --frozen-lockfile --cache-folder /tmp/empty"],
    ])("a %s from here names the public registry, and installs here again", async (lock, first, again) => {
        const said = await inProject(
            guest,
            { "package.json": { license: "MIT", dependencies: { ws: "*" } } },
            `${first}\nrm -r node_modules\n${again}\nnode -e 'require("ws")'\ncat ${lock}`,
        );
        expect(said).toMatch(/resolved"?:? "https:\/\/registry\.[^/]+\/ws\/-\/ws-/);
        expect(said).not.toContain("node.lab");
    });

    test("yarn misses package.json in the wrong folder", async () => {
        expect(await inProject(guest, {}, "yarn\n! yarn start")).toContain("Couldn't find a package.json");
    });

    test.each(["npm install", "yarn add"])("%s sqlite3 needs no compiler, and knex queries it", async command => {
        const files = {
            "package.json": {},
            "main.js": `const db = require("knex")({ client: "sqlite3", connection: ":memory:", useNullAsDefault: true });
db.raw("select ? * 7 as n", [6]).then(rows => console.log(rows[0].n)).finally(() => db.destroy());`,
        };
        expect(await inProject(guest, files, `${command} sqlite3 knex\nnode main.js`)).toMatch(/\n42$/);
    });
});
