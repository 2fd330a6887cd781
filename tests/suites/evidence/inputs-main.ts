/** Prints the inputs of all jobs as JSON. `--changed` runs it in a copy of the revision that it compares with. */
import { sourceInputs, repositoryPins } from "../../../src/authoring/passes/image-inputs";
import { PassRecords } from "../../../src/authoring/passes/records";
import { readProject } from "../selection/project";
import { Evidence } from "./evidence";

const records = new PassRecords(await sourceInputs(await repositoryPins()));
console.log(JSON.stringify(new Evidence(await readProject({}), records).allInputs()));
