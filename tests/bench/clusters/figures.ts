/** What is measured of a cluster, its targets, and the table of both. */
import { median } from "../measure";
import { table } from "../report";
import { scenarios, type Cluster } from "./scenarios";

/** Of one visit. */
export interface Figures {
    /** Seconds from the navigation to the end of the first command that lists every node as Ready. */
    ready: number;
    /** MB over the network: the prebuilt checkpoint, and everything until the nodes were listed. */
    checkpoint: number;
    download: number;
    /** MB of 2^20 bytes, like the VM's size: MemTotal, which leaves out what the kernel reserves. */
    memory: number;
    /** MB: the peak resident size of the tab's process. */
    tabMemory: number;
    /** Seconds: the first listing, which is empty, and the median of three with the replicas in them. */
    firstList: number;
    laterList: number;
    /** Seconds from Enter. */
    replicas: number;
    /** Seconds from the click, or from Enter. */
    recovery: number;
}

export interface ClusterResult {
    cluster: Cluster;
    visits: Figures[];
    /** To the other version; empty without one. */
    otherVisits: Figures[];
}

interface Row {
    key: keyof Figures;
    title: string;
    unit: "s" | "MB";
    /** The median may be this and no more. */
    target?: number;
}

function rowsOf(cluster: Cluster): Row[] {
    const { list } = scenarios[cluster];
    const either = <T>(swarm: T, kubernetes: T, kafka: T, cassandra = kafka, hdfs = kafka, spark = kafka): T =>
        ({ swarm, kubernetes, kafka, cassandra, hdfs, spark })[cluster];
    const ofSpark = (target: number): number | undefined => (cluster === "spark" ? target : undefined);
    const fault = either(
        "an unplugged host",
        "a deleted Pod",
        "a paused broker",
        "a paused node",
        "a paused DataNode",
        "a killed worker",
    );
    const running = "three replicas running";
    const work = either(
        running,
        running,
        "100 messages produced and consumed",
        "a row written to three replicas",
        "a file written to three replicas",
        "a word count",
    );
    return [
        {
            key: "ready",
            title: "from opening to a listing of Ready nodes",
            unit: "s",
            target: either(15, 20, 25, 30, 30, 30),
        },
        { key: "checkpoint", title: "checkpoint download", unit: "MB", target: either(50, 150, 300) },
        { key: "download", title: "all downloads until that listing", unit: "MB", target: ofSpark(300) },
        { key: "memory", title: "guest memory (MemTotal)", unit: "MB", target: either(512, 1024, 1536) },
        { key: "tabMemory", title: "the tab's peak memory", unit: "MB", target: ofSpark(2_500) },
        { key: "firstList", title: `${list}, first`, unit: "s", target: either(1.5, 2, undefined, 3) },
        { key: "laterList", title: `${list}, median of three later`, unit: "s", target: either(1.5, 2, undefined, 3) },
        { key: "replicas", title: work, unit: "s", target: either(20, 20, 10, 3, 90, 20) },
        { key: "recovery", title: `recovery from ${fault}`, unit: "s", target: either(40, 15, 90) },
    ];
}

const valuesOf = (visits: readonly Figures[], { key }: Row): number[] => visits.map(visit => visit[key]);

const isMet = (visits: readonly Figures[], row: Row): boolean =>
    row.target === undefined || median(valuesOf(visits, row)) <= row.target;

/** The other version's figures do not count. */
export const meetsTargets = ({ cluster, visits }: ClusterResult): boolean =>
    rowsOf(cluster).every(row => isMet(visits, row));

/** Medians, with the range if there were several visits. */
export function clusterTable({ cluster, visits, otherVisits }: ClusterResult): string {
    const compared = otherVisits.length > 0;
    const rows = rowsOf(cluster).map(row => {
        const [ours, theirs] = [valuesOf(visits, row), valuesOf(otherVisits, row)];
        return [
            row.title,
            cell(ours, row),
            ...(compared ? [cell(theirs, row), `${(median(ours) / median(theirs)).toFixed(2)}x`] : []),
            ...(row.target === undefined
                ? ["-", ""]
                : [`${row.target} ${row.unit}`, isMet(visits, row) ? "ok" : "OVER"]),
        ];
    });
    return table([[cluster, "measured", ...(compared ? ["other", "this/other"] : []), "target", ""], ...rows]);
}

function cell(values: number[], { unit }: Row): string {
    const text = (value: number): string => value.toFixed(unit === "s" ? 2 : 0);
    const range = values.length > 1 ? ` (${text(Math.min(...values))} to ${text(Math.max(...values))})` : "";
    return `${text(median(values))} ${unit}${range}`;
}
