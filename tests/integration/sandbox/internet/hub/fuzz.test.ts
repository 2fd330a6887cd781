// @module-tag slow
import { describe } from "vitest";
import { fuzzSuite } from "../../../../unit/sandbox/internet/hub/fuzz-suite";

describe("malformed requests", () => fuzzSuite([1, 2, 3, 4]));
