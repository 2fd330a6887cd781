// @debian webkit2gtk-driver xvfb
import { describe } from "vitest";
import { flaskScenario } from "../browser/flask-scenario";
import { openWebKit } from "../browser/webkit";

describe("a student in WebKitGTK", () => flaskScenario("webkit", openWebKit));
