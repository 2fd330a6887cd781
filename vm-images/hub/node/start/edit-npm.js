/* eslint-disable @typescript-eslint/no-require-imports -- the image has no package.json that would make this an ES module */
/* Takes shorter ways to the same results in npm's code. Fails if a new version of npm lacks one of the places. */
const { readFileSync, writeFileSync } = require("node:fs");

const NPM = "/usr/local/lib/node_modules/npm";

/** @type {(path: string, from: string | RegExp, to: string) => void} */
function edit(path, from, to) {
    const before = readFileSync(`${NPM}/${path}`, "utf8");
    const after = before.replace(from, to);
    if (after === before) throw new Error(`${path} lacks ${from}`);
    writeFileSync(`${NPM}/${path}`, after);
}

edit("lib/cli.js", /^/, "require('../sandbox/code-cache.js'); ");

// With one CPU, the thread pool only adds four round trips to each file.
edit("node_modules/pacote/lib/fetcher.js", "noMtime: true,", "$& sync: true,");

// Each of these built an exception with its stack trace: for every file, version range and request.
edit("node_modules/tar/lib/unpack.js", "fs.lstatSync(entry.absolute", "$&, { throwIfNoEntry: false }");
edit("node_modules/tar/lib/unpack.js", /(throwIfNoEntry.*?if \(lstatEr)/s, "$1 || !st");
edit("node_modules/npm-package-arg/lib/npa.js", "const hosted =", "$& /[:/]/.test(spec) &&");
edit("node_modules/npm-registry-fetch/lib/index.js", "!!new url.URL(u)", "url.URL.canParse(u)");

// After a spread, V8 copies the object's description for each of the 150 options that are added.
for (const name of ["index", "check-response"])
    edit(
        `node_modules/npm-registry-fetch/lib/${name}.js`,
        /\{\s+\.\.\.defaultOpts,\s+\.\.\.(\w+),?\s+\}/,
        "Object.assign({}, defaultOpts, $1)",
    );
