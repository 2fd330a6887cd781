// @module-tag slow
import { alwaysLintsSuite } from "../../../unit/authoring/import/always-lints-suite";

alwaysLintsSuite([
    ["killercoda", 200],
    ["labspace", 100],
]);
