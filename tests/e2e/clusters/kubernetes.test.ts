// @tests-packs kubernetes etcd nginx
// @prebuilt playground/kubernetes
// @module-tag slow
import { test } from "vitest";
import { listsItsNodes } from "./open-playground";

test("the Kubernetes playground opens from its prebuilt checkpoint and lists its nodes", () =>
    listsItsNodes("kubernetes", "kubectl"));
