/* eslint-disable @typescript-eslint/no-require-imports -- this is loaded before npm's CommonJS modules */
/* For `node --require`: when npm exits, writes what sandbox/code-cache.js reads, with all functions that have run. */
const { readFileSync, writeFileSync } = require("node:fs");
const Module = require("node:module");
const { Script } = require("node:vm");

const NPM = "/usr/local/lib/node_modules/npm/";
const { CACHE, evaluate } = require(`${NPM}sandbox/code-cache.js`);

/** @type {import("../sandbox/code-cache.js").Index} */
const index = { resolved: {}, files: {} };
/** @type {{ filename: string, source: string, script: Script }[]} */
const compiled = [];

const { _resolveFilename: resolve } = Module;
Module._resolveFilename = (request, parent, isMain, options) => {
    const filename = resolve(request, parent, isMain, options);
    if (!options && parent?.filename?.startsWith(NPM) && filename.startsWith(NPM))
        (index.resolved[parent.path] ??= {})[request] = filename;
    return filename;
};

const usual = Module._extensions[".js"];
Module._extensions[".js"] = (module, filename) => {
    const text = readFileSync(filename, "utf8");
    // import() works only in what Node's own loader has compiled
    if (!filename.startsWith(NPM) || /^#!|\bimport\(/.test(text)) return usual(module, filename);
    const source = Module.wrap(text);
    const script = new Script(source, { filename });
    compiled.push({ filename, source, script });
    evaluate(module, script);
};

process.on("exit", () => {
    for (const command of ["ci", "run-script", "start"]) require(`${NPM}lib/commands/${command}.js`);
    let end = 0;
    const pieces = compiled.flatMap(({ filename, source, script }) => {
        const [text, bytecode] = [Buffer.from(source), script.createCachedData()];
        index.files[filename] = [end, (end += text.length), (end += bytecode.length)];
        return [text, bytecode];
    });
    writeFileSync(CACHE, Buffer.concat(pieces));
    writeFileSync(`${CACHE}.json`, JSON.stringify(index));
});
