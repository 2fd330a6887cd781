// @module-tag slow
// @debian firefox-esr
import { describe } from "vitest";
import { openFirefox } from "../browser/firefox";
import { flaskScenario } from "../browser/flask-scenario";

describe("a student in Firefox", () => flaskScenario("firefox", openFirefox));
