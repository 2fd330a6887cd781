/** The preview's runner under a sub-path of a host that sends no headers; no VM. */
import { afterAll, beforeAll, describe } from "vitest";
import { siteSuite } from "../e2e/preview/site-suite";
import { openStage, type Stage } from "../e2e/preview/stage";

let stage: Stage;

beforeAll(async () => {
    stage = await openStage();
});
afterAll(async () => stage.close());

describe("on a static host", () => siteSuite("a static host", () => stage));
