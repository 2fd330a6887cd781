/* eslint-disable @typescript-eslint/no-require-imports -- the image has no package.json that would make this an ES module */
/* Lets record-npm.js watch an installation, from a registry on loopback whose two packages are empty. */
const { execFileSync, spawn } = require("node:child_process");
const { hash } = require("node:crypto");
const { mkdirSync, mkdtempSync, writeFileSync } = require("node:fs");
const { createServer } = require("node:http");

const HOST = "127.0.0.1";

process.chdir(mkdtempSync("/tmp/npm-"));
mkdirSync("package");
writeFileSync("package/index.js", "");
writeFileSync("package.json", "{}");

const responses = new Map();
const server = createServer((request, response) => response.end(responses.get(request.url))).listen(0, HOST, () => {
    const registry = `http://${HOST}:${server.address().port}`;
    for (const [name, dependencies] of Object.entries({ one: { two: "^1.0.0" }, two: {} })) {
        const manifest = {
            name,
            version: "1.0.0",
            dependencies,
            bin: "index.js",
            license: "MIT",
            engines: { node: ">= 18" },
        };
        writeFileSync("package/package.json", JSON.stringify(manifest));
        const tarball = execFileSync("tar", ["-cz", "package"]);
        const dist = { tarball: `${registry}/${name}.tgz`, integrity: `sha512-${hash("sha512", tarball, "base64")}` };
        responses.set(`/${name}.tgz`, tarball);
        responses.set(`/${name}`, JSON.stringify({ name, versions: { "1.0.0": { ...manifest, dist } } }));
    }
    const npm = [
        "/usr/local/bin/npm",
        "install",
        "one",
        `--registry=${registry}`,
        `--noproxy=${HOST}`,
        "--cache=cache",
    ];
    spawn("node", ["--require", `${__dirname}/record-npm.js`, ...npm], { stdio: "inherit" }).on("exit", code =>
        process.exit(code ?? 1),
    );
});
