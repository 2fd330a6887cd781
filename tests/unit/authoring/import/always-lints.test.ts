import { alwaysLintsSuite } from "./always-lints-suite";

alwaysLintsSuite([
    ["killercoda", 25],
    ["labspace", 15],
]);
