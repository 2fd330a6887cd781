// @module-tag slow
import { readLessons } from "../../../../src/authoring/read-lessons";
import { roundTripSuite } from "../../../unit/course/format/round-trip-suite";

roundTripSuite(await readLessons());
