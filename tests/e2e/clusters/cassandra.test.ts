// @tests-packs cassandra
// @prebuilt playground/cassandra
// @module-tag slow
import { test } from "vitest";
import { listsItsNodes } from "./open-playground";

test("the Cassandra playground opens from its prebuilt checkpoint and lists its nodes", () =>
    listsItsNodes("cassandra", "nodetool"));
