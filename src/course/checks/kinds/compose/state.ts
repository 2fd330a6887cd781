/** Why a container of a service is not in the state it should be in: container-state.ts, with Compose's commands. */
import { msg, sentences, type Message, type Translatable } from "../../../../shared/i18n/message";
import type { ContainerDetails, ContainerSummary } from "../../../../machine/docker/docker";
import { adviceFromLog } from "../../explain/app-log";
import { PORT_TAKEN } from "../../explain/command-error";
import type { CheckContext } from "../../check";
import { composeFailures, fail } from "./failures";
import { serviceOf } from "./project";
import { misplacedFlag, stateProblem } from "../container/state";
import { allContainers, callOf, containerDetails } from "../../inspect/look";
import { textsOf, type Fail } from "../../outcome";

type Code = keyof typeof composeFailures;

const codes: Record<string, Code> = {
    "container.exited": "compose.exited",
    "container.interrupted": "compose.interrupted",
    "container.stopped": "compose.stopped",
    "container.out-of-memory": "compose.out-of-memory",
    "container.port-taken": "compose.port-taken",
    "container.program-missing": "compose.program-missing",
    "container.not-started": "compose.start-failed",
    "container.restarting": "compose.restarting",
    "container.paused": "compose.paused",
    "container.running": "compose.running",
    "container.wrong-state": "compose.wrong-state",
    "container.wrong-exit-code": "compose.wrong-exit-code",
};

export async function serviceStateProblem(
    service: string,
    wanted: { state: ContainerDetails["state"]; exitCode?: number | undefined },
    details: ContainerDetails,
    containers: readonly ContainerSummary[],
    context: CheckContext,
): Promise<Fail | undefined> {
    const problem = await stateProblem(wanted, details, context);
    if (!problem) return undefined;
    const code = interrupted(problem.code, context)
        ? "compose.interrupted"
        : (codes[problem.code] ?? "compose.wrong-state");
    const waiting =
        code === "compose.start-failed" ? await dependencyProblem(service, details, containers, context) : undefined;
    if (waiting) return waiting;
    const sentence = await explanations[code]?.(service, details, problem, context);
    const { message, expected, found } = textsOf(problem);
    return fail(code, { message: sentence ?? message, expected, found, excerpt: problem.excerpt });
}

/** Ctrl+C in `docker compose up`: Compose says that it stops the services, which then end in their own ways. */
function interrupted(code: string, { commands }: CheckContext): boolean {
    if (!["container.exited", "container.stopped", "container.interrupted"].includes(code)) return false;
    const last = commands.findLast(({ command }) =>
        /\bdocker(-|\s+)compose\b.*\s(up|start|stop|down|restart)\b/.test(command),
    );
    return /Gracefully stopping|\^C/.test(last?.printed ?? "");
}

const AGAIN = msg("Fix the cause, then run `docker compose up -d` again.");

type Explain = (
    service: string,
    details: ContainerDetails,
    problem: Fail,
    context: CheckContext,
) => Translatable | Promise<Translatable>;

const explanations: { [code in Code]?: Explain } = {
    "compose.exited": (service, details, { excerpt }) =>
        details.exitCode === 0
            ? msg(
                  "The service {service} is not running, because its main process has exited. Look at its `command` in the compose file, and at `docker compose logs {service}`.",
                  { service },
              )
            : sentences(
                  msg("The service {service} (container {container}) exited with code {code}.", {
                      service,
                      container: details.name,
                      code: details.exitCode,
                  }),
                  excerpt ? msg("Its last lines of output are below.") : msg("It printed nothing."),
                  misplacedFlag(details) ||
                      adviceFromLog(excerpt ?? "") ||
                      sentences(
                          msg("`docker logs {container}` shows everything it printed.", { container: details.name }),
                          AGAIN,
                      ),
              ),
    "compose.interrupted": service =>
        msg(
            "You interrupted the service {service} with Ctrl+C, because the project ran in the foreground. Start it in the background with `docker compose up -d`.",
            { service },
        ),
    "compose.stopped": service =>
        msg("The service {service} was stopped. Start it again with `docker compose up -d`.", { service }),
    "compose.out-of-memory": (service, { memoryLimit }) =>
        msg(
            "The kernel killed the service {service} because it used more memory than its limit of {megabytes} MB. Raise `mem_limit` in the compose file, or make it use less memory; then run `docker compose up -d`.",
            { service, megabytes: memoryLimit >> 20 },
        ),
    "compose.paused": service =>
        msg("The service {service} is paused. Resume it with `docker compose unpause {service}`.", { service }),
    "compose.port-taken": async (service, { id, error }, _problem, context) => {
        const [, first, second] = PORT_TAKEN.exec(error) ?? [];
        const port = Number(first ?? second);
        const holder = (await allContainers(context)).find(
            one => one.id !== id && one.ports.some(binding => binding.hostPort === port),
        );
        return holder
            ? msg(
                  "The service {service} could not start: host port {port} is already in use by the container {container}. Remove that container with `docker rm -f {container}`, or choose another port in the compose file. Then run `docker compose up -d` again.",
                  { service, port, container: callOf(holder) },
              )
            : msg(
                  "The service {service} could not start: host port {port} is already in use by another process. Stop that process, or choose another port in the compose file. Then run `docker compose up -d` again.",
                  { service, port },
              );
    },
    "compose.program-missing": service =>
        msg(
            "The service {service} could not start: its program is not in the image. The engine's message is below. Look at `command` and `entrypoint` in the compose file, and at ENTRYPOINT and CMD in the Dockerfile.",
            { service },
        ),
    "compose.start-failed": (service, { error }) =>
        error === ""
            ? msg("The service {service} was created but not started. Start it with `docker compose up -d`.", {
                  service,
              })
            : sentences(
                  msg("The engine could not start the service {service}. Its message is below.", { service }),
                  AGAIN,
              ),
    "compose.restarting": (service, { exitCode }, { excerpt }) =>
        sentences(
            msg("The service {service} keeps restarting: it exits with code {code} each time.", {
                service,
                code: exitCode,
            }),
            excerpt && msg("Its last lines of output are below."),
            adviceFromLog(excerpt ?? "") || AGAIN,
        ),
    "compose.wrong-exit-code": (service, { exitCode }, problem) =>
        sentences(
            msg("The service {service} exited with code {code}, but this step asks for {expected}.", {
                service,
                code: exitCode,
                expected: textsOf(problem).expected,
            }),
            problem.excerpt && msg("Its last lines of output are below."),
            AGAIN,
        ),
    "compose.running": service =>
        msg(
            "The service {service} is still running. Stop it with `docker compose stop {service}`, or wait for it to exit.",
            { service },
        ),
};

/** Compose writes "redis:service_healthy:false,db:service_started:false". */
async function dependencyProblem(
    service: string,
    details: ContainerDetails,
    containers: readonly ContainerSummary[],
    context: CheckContext,
): Promise<Fail | undefined> {
    for (const entry of (details.labels["com.docker.compose.depends_on"] ?? "").split(",")) {
        const [name = "", condition] = entry.split(":");
        for (const one of containers.filter(one => serviceOf(one) === name)) {
            const other = await containerDetails(context, one.id);
            if (!other) continue;
            const unmet = standing(service, name, other, condition);
            if (!unmet) continue;
            return fail("compose.waiting", {
                message: sentences(
                    unmet.message,
                    msg(
                        "Look at `docker compose logs {dependency}`; once you have fixed {dependency}, run `docker compose up -d` again.",
                        { dependency: name },
                    ),
                ),
                expected: msg("{service} runs", { service }),
                found: unmet.found,
                excerpt: other.healthOutput,
            });
        }
    }
    return undefined;
}

/** What the dependency still lacks; undefined if it is ready. */
function standing(
    service: string,
    dependency: string,
    { state, exitCode, health }: ContainerDetails,
    condition: string | undefined,
): { message: Message; found: Message } | undefined {
    if (condition === "service_completed_successfully") {
        if (state === "running")
            return {
                message: msg(
                    "The service {service} was created but not started, because it depends on {dependency}, which has not exited yet.",
                    { service, dependency },
                ),
                found: msg("{dependency} has not exited yet", { dependency }),
            };
        if (exitCode === 0) return undefined;
        return {
            message: msg(
                "The service {service} was created but not started, because it depends on {dependency}, which exited with code {code}.",
                { service, dependency, code: exitCode },
            ),
            found: msg("{dependency} exited with code {code}", { dependency, code: exitCode }),
        };
    }
    if (state !== "running")
        return {
            message: msg(
                "The service {service} was created but not started, because it depends on {dependency}, which is not running ({state}).",
                { service, dependency, state },
            ),
            found: msg("{dependency} is not running ({state})", { dependency, state }),
        };
    if (condition !== "service_healthy" || health === "healthy") return undefined;
    if (health === "none")
        return {
            message: msg(
                "The service {service} was created but not started, because it depends on {dependency}, which has no health check.",
                { service, dependency },
            ),
            found: msg("{dependency} has no health check", { dependency }),
        };
    if (health === "starting")
        return {
            message: msg(
                "The service {service} was created but not started, because it depends on {dependency}, which is not healthy yet.",
                { service, dependency },
            ),
            found: msg("{dependency} is not healthy yet", { dependency }),
        };
    return {
        message: msg(
            "The service {service} was created but not started, because it depends on {dependency}, which is unhealthy.",
            { service, dependency },
        ),
        found: msg("{dependency} is unhealthy", { dependency }),
    };
}
