/**
 * Replaces the only use of Node's `Buffer` in dockerfile-ast 0.7.1; import it wherever that parser runs. A global stand-in
 * would make Monaco, Mermaid and hash-wasm take the page for Node.js.
 */
import { Util } from "dockerfile-ast/lib/util.js";

Util.isUTF8BOM = char => char === "\uFEFF";
