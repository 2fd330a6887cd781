/** The unit tests whose random cases are slow, with more of them. */
// @module-tag slow
import { describe, vi } from "vitest";

vi.stubEnv("DRYDOCK_SEEDS", process.env.DRYDOCK_SEEDS ?? "3");

describe("marks", async () => void (await import("../unit/classroom/server/marks/combinations.test")));
describe("views of a class", async () => void (await import("../unit/classroom/server/marks/one-mark.test")));
describe("devices", async () => void (await import("../unit/machine/v86/devices.test")));
