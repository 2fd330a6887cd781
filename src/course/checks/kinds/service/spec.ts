/** The fields of a `service` check. */
import * as v from "valibot";
import { count, flag, pairs, publishes, text, texts } from "../../fields";
import { within } from "../../within";

export const schema = v.strictObject({
    name: text("Its name; with a stack's name before it where a stack made it: `shop_web`."),
    exists: v.optional(flag("false: there must be no such service.")),
    replicas: v.optional(count("How many tasks it must keep running, and does. Default: as many as it was told.")),
    image: v.optional(text("The image of its tasks.")),
    publishes: v.optional(publishes("Ports of the swarm and the tasks' ports they lead to: `{ 8000: 80 }`.")),
    "only-on": v.optional(texts("Its running tasks must all be on these nodes.")),
    "not-on": v.optional(texts("None of its running tasks may be on these nodes.")),
    env: v.optional(pairs("Variables of its tasks, with their values.")),
    secrets: v.optional(texts("Secrets that it has been given. In a stack, the stack's name may be left out.")),
    constraint: v.optional(v.pipe(v.literal(true), v.description("It must have a placement constraint."))),
    update: v.optional(
        v.pipe(
            v.picklist(["completed", "rolled-back"]),
            v.description("How its last update ended. The swarm forgets this at the next change, even of the scale."),
        ),
    ),
    within,
});

export type ServiceSpec = v.InferOutput<typeof schema>;
