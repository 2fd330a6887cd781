/** The check kind `link`: whether two containers can reach each other, by the state of the networks and the firewall. */
import * as v from "valibot";
import { list, msg, type Message } from "../../../../shared/i18n/message";
import { createFaults } from "../../../../sandbox/network-faults/guest-faults";
import type { CheckContext, CheckKind, CheckResult } from "../../check";
import { text } from "../../fields";
import { failer, pass } from "../../outcome";

const schema = v.strictObject({
    between: v.pipe(
        v.tuple([text("A container's name."), text("Another one's.")]),
        v.description("The names of the two containers."),
    ),
    state: v.pipe(
        v.picklist(["cut", "open", "slow"]),
        v.description(
            "`cut`: no packet gets through in at least one direction, or they have no common network. `slow`: packets arrive late. `open`: neither.",
        ),
    ),
});

export type LinkSpec = v.InferOutput<typeof schema>;

const failures = {
    "link.no-container": "One of the containers does not exist.",
    "link.not-running": "One of the containers is not running.",
    "link.cut": "The link is cut.",
    "link.open": "The link is not cut.",
    "link.slow": "The link is slow.",
    "link.fast": "The link is not slow.",
};
const fail = failer(failures);

const states: Record<LinkSpec["state"], Message> = {
    cut: msg("cut", undefined, "state of a network link"),
    open: msg("open", undefined, "state of a network link"),
    slow: msg("slow", undefined, "state of a network link"),
};

export const link: CheckKind<LinkSpec> = {
    name: "link",
    summary: "The link between two containers: cut, slow or open.",
    schema,
    failures,
    describe: ({ between: [one, other], state }) =>
        ({
            cut: msg("a cut link between {one} and {other}", { one, other }),
            open: msg("an open link between {one} and {other}", { one, other }),
            slow: msg("a slow link between {one} and {other}", { one, other }),
        })[state],
    run,
};

async function run({ between, state }: LinkSpec, context: CheckContext): Promise<CheckResult> {
    const { docker, exec, signal } = context;
    const seen = await context.memo("faults", () => createFaults({ agent: { exec }, docker }).read(signal));
    for (const name of between) {
        const node = seen.nodes.find(one => one.name === name);
        if (!node)
            return fail("link.no-container", {
                message: msg(
                    "There is no container {name}. The lesson explains how to start it; `docker ps -a` lists the containers that exist.",
                    { name },
                ),
                expected: name,
                found: msg("no such container"),
            });
        if (node.state !== "running" && node.state !== "paused")
            return fail("link.not-running", {
                message: msg("The container {name} is not running. Start it with `docker start {name}`.", { name }),
                expected: "running",
                found: node.state,
            });
    }
    const isPair = (one: string, other: string) => between.includes(one) && between.includes(other);
    const ways = seen.links.filter(({ from, to }) => isPair(from, to));
    const cut = seen.apart.some(([one, other]) => isPair(one, other)) || ways.some(way => way.cut);
    const slow = ways.some(way => way.delay > 0);
    const containers = list(between);
    const expected = states[state];
    if (state === "cut")
        return cut
            ? pass(msg("The link between {containers} is cut.", { containers }))
            : fail("link.open", {
                  message: msg(
                      "{containers} can still reach each other. Cut the link between them, for example in the Cluster tab.",
                      { containers },
                  ),
                  expected,
                  found: slow ? states.slow : states.open,
              });
    if (cut)
        return fail("link.cut", {
            message: msg(
                "{containers} cannot reach each other, because the link between them is cut. Heal it, for example in the Cluster tab.",
                { containers },
            ),
            expected,
            found: states.cut,
        });
    if (state === "slow")
        return slow
            ? pass(msg("The link between {containers} is slow.", { containers }))
            : fail("link.fast", {
                  message: msg(
                      "Packets between {containers} are not delayed. Slow the link down, for example in the Cluster tab.",
                      { containers },
                  ),
                  expected,
                  found: states.open,
              });
    return slow
        ? fail("link.slow", {
              message: msg("Packets between {containers} are delayed. Heal the link, for example in the Cluster tab.", {
                  containers,
              }),
              expected,
              found: states.slow,
          })
        : pass(msg("The link between {containers} is open.", { containers }));
}
