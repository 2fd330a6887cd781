/** Where the terminals of a lesson with hosts are. */
import { hostOfTerminal, hostsOf, type LessonCluster } from "../../../course/format/cluster-setup/cluster";

/** "node2" or "VM"; undefined in a lesson without hosts, where all terminals are alike. */
export const placeOfTerminal = (cluster: LessonCluster | undefined, terminal: number): string | undefined =>
    hostsOf(cluster).length === 0 ? undefined : (hostOfTerminal(cluster, terminal) ?? "VM");
