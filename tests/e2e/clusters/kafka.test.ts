// @tests-packs kafka
// @prebuilt playground/kafka
// @module-tag slow
import { test } from "vitest";
import { listsItsNodes } from "./open-playground";

test("the Kafka playground opens from its prebuilt checkpoint and lists its nodes", () =>
    listsItsNodes("kafka", "kcat"));
