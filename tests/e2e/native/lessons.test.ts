// @module-tag slow
// @packs redis labstore etcd
import { test } from "vitest";
import { completeCap, completeCounter } from "../../deployments/lessons";
import { nativeIfPossible } from "../../machine/machine";
import { completeWithCut } from "./with-cut";

test.runIf(nativeIfPossible).each([
    ["Compose counter", completeCounter],
    ["CAP", completeCap],
])("the %s lesson on a native guest, with the connection cut", (_, complete) => completeWithCut(complete));
