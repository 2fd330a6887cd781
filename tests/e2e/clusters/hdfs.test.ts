// @tests-packs hdfs
// @prebuilt playground/hdfs
// @module-tag slow
import { test } from "vitest";
import { listsItsNodes } from "./open-playground";

test("the HDFS playground opens from its prebuilt checkpoint and lists its nodes", () => listsItsNodes("hdfs", "hdfs"));
