import { describe } from "vitest";
import { fuzzSuite } from "./fuzz-suite";

describe("malformed requests", () => fuzzSuite([1]));
