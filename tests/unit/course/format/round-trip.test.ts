import { ownParts } from "../../authoring/cached-course";
import { roundTripSuite } from "./round-trip-suite";

roundTripSuite(ownParts("01-containers"));
