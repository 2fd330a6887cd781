/** Whether a Service leads to a ready Pod, on a port that the Pod has. */
import { list, msg, sentences } from "../../../../shared/i18n/message";
import { reworded, textsOf, type Fail } from "../../outcome";
import { transient, type Problem } from "../../within";
import type { Api } from "./api";
import { fail } from "./failures";
import { containersOf, writeLabels, type ApiObject } from "./objects";
import { isReady, podsProblem } from "./pod";
import { podsAreChanging } from "./workload";

export async function podsBehind(service: ApiObject, api: Api): Promise<ApiObject[]> {
    const selector = writeLabels(service.spec?.selector);
    return selector === "" ? [] : api.list("Pod", selector);
}

export async function serviceProblem(service: ApiObject, api: Api): Promise<Problem | undefined> {
    if (service.spec?.type === "ExternalName") return undefined;
    const { name } = service.metadata;
    const pods = await podsBehind(service, api);
    const ready = pods.find(isReady);
    if (pods.length > 0) {
        const problem = ready ? await portProblem(service, ready, api) : await podsProblem(pods, api);
        if (problem)
            return ready
                ? problem
                : reworded(
                      problem,
                      sentences(msg("The Service {name} has no ready Pod.", { name }), textsOf(problem).message),
                  );
    }
    // one without a selector may have endpoints that were written by hand
    if (ready || !service.spec?.selector) {
        const slices = await api.list("EndpointSlice", `kubernetes.io/service-name=${name}`);
        if (slices.some(slice => slice.endpoints?.some(one => one.conditions?.ready !== false))) return undefined;
    }
    if (!ready) return transient(await noMatch(service, api), await podsAreChanging(api));
    return transient(
        fail("kubernetes.starting", {
            message: msg(
                "The Service {name} has not picked up its Pods yet. Wait a moment; {command} shows their addresses when it has.",
                { name, command: api.kubectl("get", "endpointslices") },
            ),
            expected: msg("a ready endpoint"),
            found: msg("none"),
        }),
    );
}

/** Labels that controllers add, and that nobody should select by. */
const generated = /^(pod-template-|controller-)|\.kubernetes\.io\/(pod-|controller-)/;

/** The different sets of labels that these objects have. */
export function labelsOf(objects: readonly ApiObject[]): string[] {
    const own = objects.map(({ metadata }) =>
        Object.entries(metadata.labels ?? {}).filter(([key]) => !generated.test(key)),
    );
    return [...new Set(own.map(labels => writeLabels(Object.fromEntries(labels))))].filter(one => one !== "");
}

async function noMatch(service: ApiObject, api: Api): Promise<Fail> {
    const selector = writeLabels(service.spec?.selector);
    const pods = await api.list("Pod");
    const labels = labelsOf(pods).map(one => `\`${one}\``);
    const { name } = service.metadata;
    const advice =
        pods.length === 0
            ? msg("There are no Pods in its namespace: create them first.")
            : sentences(
                  labels.length > 0
                      ? msg("The Pods there have {labels}.", { labels: list(labels) })
                      : msg("The Pods there have no labels."),
                  msg("A Pod must have every label of the selector; {command} lists them.", {
                      command: api.kubectl("get", "pods", "--show-labels"),
                  }),
              );
    return fail("kubernetes.no-match", {
        message: sentences(
            selector === ""
                ? msg("The Service {name} has no selector, so it selects no Pods.", { name })
                : msg("The Service {name} selects `{selector}`, which matches no Pod.", { name, selector }),
            advice,
        ),
        expected: selector || msg("a selector"),
        found: labels.length > 0 ? list(labels) : msg("no labels"),
    });
}

async function portProblem(service: ApiObject, pod: ApiObject, api: Api): Promise<Fail | undefined> {
    const declared = containersOf(pod).flatMap(one => one.ports ?? []);
    for (const { port, targetPort = port, protocol = "TCP" } of service.spec?.ports ?? []) {
        if (declared.some(one => one.name === targetPort || one.containerPort === targetPort)) continue;
        // a number need not be declared, whereas a name must
        if (typeof targetPort === "number")
            if (declared.length === 0 || protocol !== "TCP" || (await accepts(pod, targetPort, api))) continue;
        const ports = declared.map(one => `${one.containerPort}${one.name ? ` (${one.name})` : ""}`);
        const found = ports.length > 0 ? list(ports) : msg("no port");
        const target =
            typeof targetPort === "number"
                ? msg("port {port}", { port: targetPort })
                : msg("the port named {name}", { name: targetPort });
        return fail("kubernetes.wrong-target-port", {
            message: msg(
                "The Service {service} sends port {port} to {target} of its Pods, but {count, plural, =0 {the Pod {pod} declares no port} other {the Pod {pod} declares {ports}}}. Set `targetPort` to the port on which the app listens.",
                {
                    service: service.metadata.name,
                    port,
                    target,
                    count: ports.length,
                    pod: pod.metadata.name,
                    ports: list(ports),
                },
            ),
            expected: found,
            found: String(targetPort),
        });
    }
    return undefined;
}

/** Connects and sends nothing, so that the app counts no visit. */
async function accepts(pod: ApiObject, port: number, { context }: Api): Promise<boolean> {
    const address = pod.status?.podIP;
    if (address === undefined) return false;
    const connect = ["timeout", "10", "bash", "-c", ': <"/dev/tcp/$0/$1"', address, String(port)];
    return (await context.exec(connect, { signal: context.signal })).code === 0;
}
