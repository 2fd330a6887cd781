import { CLUSTER_WORKLOADS } from "./clusters";
import { IMAGE_WORKLOADS } from "./images";
import { SYSTEM } from "./system";
import type { Workload } from "./workload";

export const WORKLOADS: readonly Workload[] = [SYSTEM, ...IMAGE_WORKLOADS, ...CLUSTER_WORKLOADS];
