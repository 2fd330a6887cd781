/** Why a port gives no answer or the wrong status: looks at the container behind it. */
import { list, msg, sentences } from "../../../../shared/i18n/message";
import type { ContainerSummary } from "../../../../machine/docker/docker";
import { adviceFromLog } from "../../explain/app-log";
import type { CheckContext } from "../../check";
import { volumeForFolder } from "../../explain/folder-mount";
import type { Answer, HttpSpec, NoAnswer } from "./spec";
import { fail } from "./failures";
import { listeners } from "../../explain/listeners";
import { callOf, logOf } from "../../inspect/look";
import { firstLines, type Fail } from "../../outcome";

/** Milliseconds to wait for any container, however long it has been up: its app may be restarting. */
const leastWait = 5_000;

/**
 * undefined while waiting is worthwhile: the container is young. `waited` in milliseconds. Asks the engine every time,
 * because the container may end meanwhile.
 */
export async function connectionProblem(
    spec: HttpSpec,
    answer: NoAnswer,
    context: CheckContext,
    waited: number,
): Promise<Fail | undefined> {
    const all = await context.docker.containers.list({ all: true, signal: context.signal });
    const behind = all.find(one => one.ports.some(binding => binding.hostPort === spec.port));
    const expected = msg("a response on port {port}", { port: spec.port });
    if (!behind) return nobody(spec, all, answer, context);
    const inside = behind.ports.find(binding => binding.hostPort === spec.port)!.containerPort;
    const name = callOf(behind);
    const details = await context.docker.containers.inspect(behind.id, context.signal);
    // Both clocks are the computer's: the guest's is set from it.
    const age = Date.now() - (Date.parse(details?.startedAt ?? "") || 0);
    const mayWait =
        waited < Math.min(leastWait, spec.wait * 1000) || (age < spec.wait * 1000 && waited < spec.wait * 1000);
    if (answer.problem === "silent" && !mayWait)
        return fail("http.timeout", {
            message: msg(
                "The container {container} accepts the connection on port {port}, but sends no response ({reason}). Wait and check again; if nothing changes, run `docker restart {container}`. Its last lines of output are below.",
                { container: name, port: spec.port, reason: answer.words },
            ),
            expected,
            found: answer.words,
            excerpt: await logOf(context, behind.id),
        });
    const heard = await listeners(context, details?.pid ?? 0);
    if (heard?.some(one => one.port === inside && one.local) && !heard.some(one => one.port === inside && !one.local))
        return fail("http.only-inside", {
            message: msg(
                'The app in {container} listens on 127.0.0.1:{port}, which only the container itself can reach. Make it listen on every address with `host="0.0.0.0"`, build again, and run a new container.',
                { container: name, port: inside },
            ),
            expected: `0.0.0.0:${inside}`,
            found: `127.0.0.1:${inside}`,
            excerpt: await logOf(context, behind.id),
        });
    const others = heard?.filter(one => one.port !== inside && !one.local).map(one => one.port) ?? [];
    if (others.length > 0 && !heard!.some(one => one.port === inside))
        return fail("http.other-port", {
            message: msg(
                "Host port {hostPort} is mapped to port {containerPort} in the container {container}, but the process inside listens on {ports}. Run it with `-p {hostPort}:{firstPort}`, or make the app listen on {containerPort}.",
                {
                    hostPort: spec.port,
                    containerPort: inside,
                    container: name,
                    ports: list(others),
                    firstPort: others[0]!,
                },
            ),
            expected: msg("a process listening on port {port} in the container", { port: inside }),
            found: msg("port {port}", { port: list(others) }),
            excerpt: await logOf(context, behind.id),
        });
    if (mayWait) return undefined;
    return fail("http.no-answer", {
        message: msg(
            "Host port {hostPort} is mapped to the container {container}, but nothing inside responds on port {containerPort}. Its last lines of output are below: if they say that it is starting, check again in a moment; otherwise fix the error that they report.",
            { hostPort: spec.port, container: name, containerPort: inside },
        ),
        expected,
        found: answer.words,
        excerpt: await logOf(context, behind.id),
    });
}

/** No running container publishes the port. */
async function nobody(
    spec: HttpSpec,
    all: readonly ContainerSummary[],
    answer: NoAnswer,
    context: CheckContext,
): Promise<Fail> {
    const expected = msg("a response on port {port}", { port: spec.port });
    const newest = all.toSorted((a, b) => b.created - a.created);
    for (const one of newest.filter(one => one.state === "exited" || one.state === "created")) {
        const details = await context.docker.containers.inspect(one.id, context.signal);
        if (!details?.ports.some(binding => binding.hostPort === spec.port)) continue;
        const log = await logOf(context, one.id);
        return fail("http.exited", {
            message: sentences(
                msg(
                    "Nothing is responding on port {port}, because the container {container} is not running ({status}).",
                    { port: spec.port, container: callOf(one), status: one.status },
                ),
                adviceFromLog(log) ||
                    msg("Look at `docker logs {container}` and `docker ps -a`.", { container: callOf(one) }),
            ),
            expected,
            found: one.status,
            excerpt: log || details.error,
        });
    }
    const elsewhere = newest.flatMap(one =>
        one.ports
            .filter(binding => binding.hostPort !== undefined)
            .map(binding => `${binding.hostPort} (${callOf(one)})`),
    );
    const hint = all.some(one => "com.docker.compose.project" in one.labels)
        ? msg(
              'No service publishes that port. Add `"{port}:PORT"` to the `ports` of the service, where PORT is the port that the app listens on, and run `docker compose up -d`.',
              { port: spec.port },
          )
        : elsewhere.length > 0
          ? msg(
                "The published ports are {ports}. Remove the container and run it with `-p {port}:PORT`, where PORT is the port that the app listens on.",
                { ports: list(elsewhere), port: spec.port },
            )
          : msg(
                "No container publishes that port. Run one with `-p {port}:PORT`, where PORT is the port that the app listens on.",
                { port: spec.port },
            );
    return fail("http.refused", {
        message: sentences(msg("Nothing is listening on host port {port}.", { port: spec.port }), hint),
        expected,
        found: answer.problem === "refused" ? msg("connection refused") : answer.words,
    });
}

export async function statusProblem(spec: HttpSpec, answer: Answer, context: CheckContext): Promise<Fail> {
    const address = `http://localhost:${spec.port}${spec.path}`;
    const expected = msg("status {status}", { status: spec.status });
    const found = msg("status {status}", { status: answer.status });
    const excerpt = firstLines(answer.body.replace(/<[^<>]+>/g, " ").replace(/[ \t]+/g, " "));
    const behind = (await context.docker.containers.list({ signal: context.signal })).find(one =>
        one.ports.some(binding => binding.hostPort === spec.port),
    );
    const mistaken = answer.status === 404 && behind && (await volumeForFolder(behind.mounts, context));
    if (mistaken)
        return fail("http.volume-for-folder", {
            message: sentences(
                msg("The web server responds, but has no page {path}.", { path: spec.path }),
                mistaken.words,
                msg("Remove the container with `docker rm -f {container}`, and run it again with `-v {option}`.", {
                    container: callOf(behind),
                    option: mistaken.option,
                }),
            ),
            expected: mistaken.option,
            found: mistaken.typed,
        });
    if (answer.status === 404)
        return fail("http.not-found", {
            message: msg(
                'The app responds on port {port}, but has no page {path} (status 404). Compare the path with the app\'s routes: `@app.route("{route}")`.',
                { port: spec.port, path: spec.path, route: spec.path.split("?")[0]! },
            ),
            expected,
            found,
            excerpt,
        });
    if (answer.status === 405)
        return fail("http.not-allowed", {
            message: msg(
                "The app responds on port {port}, but {path} does not accept {method} (status 405). Look at the methods of this route in the app's code.",
                { port: spec.port, path: spec.path, method: spec.method },
            ),
            expected,
            found,
            excerpt,
        });
    if (answer.status >= 500) {
        const log = behind ? await logOf(context, behind.id) : "";
        return fail("http.server-error", {
            message: sentences(
                msg("The app failed to serve {address} (status {status}).", { address, status: answer.status }),
                log && msg("The last lines of output of {container} are below.", { container: callOf(behind!) }),
                adviceFromLog(log),
            ),
            expected,
            found,
            excerpt: log || excerpt,
        });
    }
    const to = answer.headers.get("Location");
    return fail("http.wrong-status", {
        message: sentences(
            to
                ? msg(
                      "{address} responds with status {status}, redirecting to {location}, but this step asks for {wanted}.",
                      { address, status: answer.status, location: to, wanted: spec.status },
                  )
                : msg("{address} responds with status {status}, but this step asks for {wanted}.", {
                      address,
                      status: answer.status,
                      wanted: spec.status,
                  }),
            msg("Look at what the app's code does for {path}.", { path: spec.path }),
        ),
        expected,
        found,
        excerpt,
    });
}
