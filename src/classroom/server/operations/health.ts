/** `GET /class/health`. It is public, so it gives only the codes of problems. */
import type { ServerResponse } from "node:http";
import type { Classes } from "../classes";
import { sendJson } from "../http/respond";

/** Only "failing" has status 503: a load balancer must not drop a server over a failed backup. */
export function sendHealth(classes: Classes, response: ServerResponse): void {
    const fatal = classes.all().flatMap(({ db }) => db.problem.state?.code ?? []);
    const others = Object.entries({
        "class.backup-failed": classes.backups.problem,
        "class.pushes-failed": classes.all().some(({ repositories }) => repositories.disk.problem.state),
        "class.verification-failed": classes.verification?.problem,
        "class.sandboxes-failed": classes.main.sandboxes?.onBoard().problem,
    }).flatMap(([code, problem]) => (problem ? code : []));
    const status = fatal.length > 0 ? "failing" : others.length > 0 ? "degraded" : "ok";
    sendJson(response, fatal.length > 0 ? 503 : 200, { status, problems: [...new Set(fatal), ...others] });
}
