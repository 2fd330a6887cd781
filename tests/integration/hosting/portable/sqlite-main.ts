/** Bundled by folder.test.ts: a package that loads its WebAssembly from beside its script. */
import sqlite from "node-sqlite3-wasm";

console.log(JSON.stringify(new sqlite.Database().get("SELECT 1 + 2 AS sum")));
