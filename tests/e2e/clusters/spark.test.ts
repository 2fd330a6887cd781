// @tests-packs spark
// @prebuilt playground/spark
// @module-tag slow
import { test } from "vitest";
import { listsItsNodes } from "./open-playground";

test("the Spark playground opens from its prebuilt checkpoint and lists its nodes", () =>
    listsItsNodes("spark", "cell"));
