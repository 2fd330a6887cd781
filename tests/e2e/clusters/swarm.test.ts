// @prebuilt playground/swarm
// @module-tag slow
import { test } from "vitest";
import { listsItsNodes } from "./open-playground";

test("the Swarm playground opens from its prebuilt checkpoint and lists its nodes", () => listsItsNodes("swarm", "on"));
