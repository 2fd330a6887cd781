/** The check kind `compose`: a Compose project as it runs, and what its compose file says. */
import type { CheckKind } from "../../check";
import { loadPart } from "../../part";
import { composeFailures } from "./failures";
import { checkedSchema, type ComposeSpec } from "./spec";
import { describe } from "./words";

export const compose: CheckKind<ComposeSpec> = {
    name: "compose",
    summary: "A Compose project: its services, networks and volumes, and what its compose file says.",
    schema: checkedSchema,
    failures: composeFailures,
    describe,
    run: async (spec, context) => (await loadPart(import("./run"))).run(spec, context),
};
