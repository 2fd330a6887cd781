/** The check kind `network`: a network of the engine, and the containers connected to it. */
import * as v from "valibot";
import { list, msg } from "../../../../shared/i18n/message";
import type { CheckContext, CheckKind, CheckResult } from "../../check";
import { flag, text, texts } from "../../fields";
import { closest } from "../../../../shared/text/closest";
import { failer, pass } from "../../outcome";

const schema = v.strictObject({
    name: text("Its name."),
    exists: v.optional(flag("false: there must be no such network.")),
    driver: v.optional(text("Its driver: `bridge`.")),
    subnet: v.optional(text("A range of addresses it must have: `172.28.0.0/16`.")),
    containers: v.optional(texts("Names of running containers that must be connected to it.")),
});

export type NetworkSpec = v.InferOutput<typeof schema>;

const failures = {
    "network.missing": "There is no network of that name.",
    "network.still-there": "The network exists, but should be gone.",
    "network.wrong-driver": "It has a different driver.",
    "network.wrong-subnet": "It has a different address range.",
    "network.not-joined": "A container is not connected to it.",
};
const fail = failer(failures);

export const network: CheckKind<NetworkSpec> = {
    name: "network",
    summary: "A network of the engine, and the containers connected to it.",
    schema,
    failures,
    describe: ({ name, exists, containers }) => {
        if (exists === false) return msg("no network {network}", { network: name });
        return containers
            ? msg("the network {network} with {containers} in it", { network: name, containers: list(containers) })
            : msg("the network {network}", { network: name });
    },
    about: ({ name }) => `network ${name}`,
    run,
};

async function run(spec: NetworkSpec, context: CheckContext): Promise<CheckResult> {
    const { name } = spec;
    const found = await context.docker.networks.inspect(name, context.signal);
    if (spec.exists === false)
        return found
            ? fail("network.still-there", {
                  message: msg(
                      "The network {network} is still there. Remove it with `docker network rm {network}`, after removing or disconnecting its containers.",
                      { network: name },
                  ),
                  expected: msg("no such network"),
                  found: name,
              })
            : pass(msg("There is no network {network}.", { network: name }));
    if (!found) {
        const names = (await context.docker.networks.list(context.signal)).map(one => one.name);
        const near = closest(name, names);
        return fail("network.missing", {
            message: near
                ? msg(
                      "There is no network {network}, but there is {similar}. Create {network} with `docker network create {network}`.",
                      { network: name, similar: near },
                  )
                : msg("There is no network {network}. Create it with `docker network create {network}`.", {
                      network: name,
                  }),
            expected: name,
            found: list(names),
        });
    }
    if (spec.driver !== undefined && found.driver !== spec.driver)
        return fail("network.wrong-driver", {
            message: msg(
                "The network {network} has the driver {found}, but this step asks for {wanted}. Remove it with `docker network rm {network}` and create it again with `--driver {wanted}`.",
                { network: name, found: found.driver, wanted: spec.driver },
            ),
            expected: spec.driver,
            found: found.driver,
        });
    if (spec.subnet !== undefined && !found.subnets.includes(spec.subnet))
        return fail("network.wrong-subnet", {
            message: msg(
                "The network {network} has the address range {subnets}, but this step asks for {subnet}. Remove it with `docker network rm {network}` and create it again with `--subnet {subnet}`.",
                { network: name, subnets: list(found.subnets), subnet: spec.subnet },
            ),
            expected: spec.subnet,
            found: list(found.subnets),
        });
    const joined = Object.values(found.containers).map(end => end.name);
    const missing = (spec.containers ?? []).filter(one => !joined.includes(one));
    if (missing.length > 0)
        return fail("network.not-joined", {
            message: msg(
                "{count, plural, one {{containers} is not connected to the network {network}. Start it if needed, then connect with `{command}`.} other {{containers} are not connected to the network {network}. Start them if needed, then connect with `{command}`.}}",
                {
                    count: missing.length,
                    containers: list(missing),
                    network: name,
                    command: `docker network connect ${name} ${missing[0]}`,
                },
            ),
            expected: list(spec.containers ?? []),
            found: joined.length === 0 ? msg("none") : list(joined),
        });
    return pass(
        spec.containers
            ? msg("The network {network} exists, with {containers} connected to it.", {
                  network: name,
                  containers: list(spec.containers),
              })
            : msg("The network {network} exists.", { network: name }),
    );
}
