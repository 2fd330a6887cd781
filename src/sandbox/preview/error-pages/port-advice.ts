/** What to look at when a port does not respond. It depends on what publishes ports there. */
import { msg, type Message } from "../../../shared/i18n/message";

/** "swarm": a host of a lesson, which may also run plain containers. */
export type Publisher = "docker" | "swarm" | "kubernetes";

/** Plain text, with code in backticks. */
interface PortAdvice {
    noListener(port: number): Message[];
    notReady(port: number): Message[];
    /** The command that shows what a program has printed. */
    logs: string;
    /** For a program that accepts a request and does not respond. */
    busy: Message;
}

const ALL_ADDRESSES = msg("It must listen on 0.0.0.0. On 127.0.0.1 only the container itself can reach it.");

export const portAdvice: Readonly<Record<Publisher, PortAdvice>> = {
    docker: {
        noListener: port => [
            msg("`docker ps` lists running containers. Under PORTS it must say `0.0.0.0:{port}->…`.", { port }),
            msg(
                "If the container is not listed, `docker ps -a` shows whether it has exited, and `docker logs` shows why.",
            ),
            msg("If its port is not listed, it was started without `-p {port}:…`.", { port }),
            msg(
                "The program in the container must listen on 0.0.0.0. On 127.0.0.1 only the container itself can reach it.",
            ),
        ],
        notReady: port => [
            msg("`docker logs` shows what it has done so far. A web app can take half a minute or more to start here."),
            ALL_ADDRESSES,
            msg("It must listen on the port to the right of the colon in `-p {port}:…`.", { port }),
        ],
        logs: "docker logs",
        busy: msg("`docker stats --no-stream` shows whether it is busy."),
    },
    swarm: {
        noListener: port => [
            msg(
                "`docker service ls` on a manager lists services. Under PORTS it must say `*:{port}->…`; `docker service update --publish-add {port}:… NAME` adds the port.",
                { port },
            ),
            msg("If REPLICAS starts with 0, `docker service ps --no-trunc NAME` shows why no task runs."),
            msg(
                "A container started with `-p {port}:…`, or a port published with `mode=host`, responds only on its own host. Choose that host in the preview.",
                { port },
            ),
            msg("`docker node ls` shows whether the chosen host is in the swarm and Ready."),
        ],
        notReady: port => [
            msg(
                "`docker service ps NAME` on a manager shows whether its tasks run, and `docker service logs NAME` what they have done so far.",
            ),
            ALL_ADDRESSES,
            msg("It must listen on the port to the right of the colon in `--publish {port}:…`.", { port }),
        ],
        logs: "docker service logs NAME",
        busy: msg(
            "`docker service ps NAME` on a manager shows where its tasks run. A task on an unplugged or partitioned host cannot respond.",
        ),
    },
    kubernetes: {
        noListener: port => [
            msg(
                "`kubectl get service,endpoints` lists Services. The preview reaches one of type NodePort at the port to the right of the colon under PORT(S), such as 30080 in `80:30080/TCP`.",
            ),
            msg(
                "If its ENDPOINTS are `{none}`, its selector matches no ready Pod. `kubectl get pods --show-labels` shows their labels and states.",
                { none: "<none>" },
            ),
            msg("For any other Service, keep `kubectl port-forward service/NAME {port}:PORT` running in a terminal.", {
                port,
            }),
            msg("The program in the Pod must listen on 0.0.0.0, on the Service's `targetPort`."),
        ],
        notReady: () => [
            msg("`kubectl get pods` shows whether its Pod is ready, and `kubectl logs POD` what it has done so far."),
            msg("It must listen on 0.0.0.0, on the port that `kubectl get service,endpoints` shows under ENDPOINTS."),
            msg("`kubectl port-forward` stays with one Pod. If that Pod was replaced, run the command again."),
        ],
        logs: "kubectl logs POD",
        busy: msg(
            "`kubectl get service,endpoints` shows which Pods get the request, and `kubectl describe pod POD` their events.",
        ),
    },
};
