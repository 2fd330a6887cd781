import { t } from "../../../../shared/i18n/translate";
import type { SwarmProblem } from "../../../../sandbox/cluster-state/swarm/swarm";

export function problemWords(problem: SwarmProblem): string {
    switch (problem.kind) {
        case "no-leader":
            return t(
                "{host} reports that the swarm has no leader. More than half of the managers must be running and connected.",
                { host: problem.host },
            );
        case "timeout":
            return t("{host} did not respond in time. The swarm may have lost its quorum, or the VM is busy.", {
                host: problem.host,
            });
        case "error":
            return t("Could not read the swarm from {host}. {reason}", { host: problem.host, reason: problem.message });
        case "no-manager":
            return t("No manager is running, so the swarm cannot report or reschedule its tasks.");
    }
}
