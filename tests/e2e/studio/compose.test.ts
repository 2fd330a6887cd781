// @module-tag slow
import { test } from "vitest";
import { WHOLE_LESSON } from "../../browser/step";
import { Visit } from "../visit";
import { composeLesson } from "./compose-lesson";
import { roundTrip } from "./round-trip";

test("a lesson is recorded, proved, exported, and completed in another profile", { timeout: WHOLE_LESSON }, () =>
    roundTrip(composeLesson, () => Visit.open({ native: true })),
);
