import type { SwarmProblem } from "../../../../sandbox/cluster-state/swarm/swarm";

export function problemWords(problem: SwarmProblem): string {
    switch (problem.kind) {
        case "no-leader":
            return `${problem.host} reports that the swarm has no leader. More than half of the managers must be running and connected.`;
        case "timeout":
            return `${problem.host} did not respond in time. The swarm may have lost its quorum, or the VM is busy.`;
        case "error":
            return `Could not read the swarm from ${problem.host}. ${problem.message}`;
        case "no-manager":
            return "No manager is running, so the swarm cannot report or reschedule its tasks.";
    }
}
