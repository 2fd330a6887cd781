/* eslint-disable @typescript-eslint/no-require-imports -- this is loaded among npm's CommonJS modules */
/*
 * Loads npm's own modules from one file, with their bytecode: to find, read and compile some 700 is the same work at
 * each start. start/record-npm.js writes the file. What it lacks goes through Node's loader, and V8 compiles the source
 * if the bytecode does not fit its version or flags.
 */
const { existsSync, readFileSync } = require("node:fs");
const Module = require("node:module");
const { Script } = require("node:vm");

/**
 * @typedef {object} Index
 * @property {Record<string, Record<string, string>>} resolved By folder and request: the file.
 * @property {Record<string, [number, number, number]>} files Where its source begins, where its bytecode begins and ends.
 */

const CACHE = "/usr/local/libexec/drydock/npm-code";

/** @type {(module: Module, script: Script) => void} */
function evaluate(module, script) {
    const require = request => Module._load(request, module);
    require.resolve = (request, options) => Module._resolveFilename(request, module, false, options);
    require.main = process.mainModule;
    require.cache = Module._cache;
    script.runInThisContext().call(module.exports, module.exports, require, module, module.filename, module.path);
}

/** @type {(index: Index, content: Buffer) => void} */
function loadFrom({ resolved, files }, content) {
    const usual = Module._load;
    const paths = {
        get() {
            return Module._nodeModulePaths(this.path);
        },
    };
    Module._load = (request, parent, isMain) => {
        const filename = resolved[parent?.path]?.[request];
        if (typeof filename !== "string") return usual(request, parent, isMain);
        if (filename in Module._cache) return Module._cache[filename].exports;
        if (!(filename in files)) return usual(filename, parent, isMain);
        const [source, bytecode, end] = files[filename];
        const cachedData = content.subarray(bytecode, end);
        const module = Object.defineProperty(new Module(filename, parent), "paths", paths);
        module.filename = filename;
        Module._cache[filename] = module;
        try {
            evaluate(module, new Script(content.toString("utf8", source, bytecode), { filename, cachedData }));
        } catch (error) {
            Reflect.deleteProperty(Module._cache, filename);
            throw error;
        }
        module.loaded = true;
        return module.exports;
    };
}

// debian.lab's npm comes without it
if (existsSync(CACHE)) loadFrom(JSON.parse(readFileSync(`${CACHE}.json`, "utf8")), readFileSync(CACHE));

module.exports = { CACHE, evaluate };
