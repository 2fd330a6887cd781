import { misspelt } from "../../../shared/text/closest";
import { normalizedName } from "./python-index";

export interface LackingPython {
    words: string;
    /** All versions by package, where one of them may answer in the place of another: if stand-ins are on, and one could. */
    standIns?: Record<string, string[]>;
}

/** Why a well-known package is not here, and what to use instead. */
const INSTEAD = new Map(
    Object.entries({
        aiokafka: "use kafka-python or confluent-kafka.",
        pip: `the python image has its own, which cannot be replaced. pipx needs no other once uv is there: pip install "pipx[uv]"`,
        pyarrow: "it is too large. For HDFS, use the package hdfs.",
        pyspark: "it is too large. Run your program in the image apache/spark, which has PySpark.",
        pywin32: `it is for Windows. For uv, add environments = ["sys_platform == 'linux'"] to [tool.uv] in pyproject.toml.`,
        "scylla-driver": "use cassandra-driver.",
    }),
);

export const requiredName = (requirement: string): string => normalizedName(/^[\w.-]*/.exec(requirement)?.[0] ?? "");

/**
 * What to say of a requirement that the index cannot meet, "flask==1.1.2" or "nosuch[extra]>=2". Empty where pip found several that
 * do not go together and named none of them.
 */
export function lackingPython(
    requirement: string,
    versions: ReadonlyMap<string, readonly string[]>,
    standInsOn: boolean,
    leftOut: readonly string[] = [],
): LackingPython {
    const name = requiredName(requirement);
    const there = versions.get(name);
    if (there === undefined && leftOut.includes(name))
        return {
            words: `${name} is not on this site. Whoever publishes the site can add it: drydock site --pack core`,
        };
    if (there === undefined && INSTEAD.has(name))
        return { words: `${name} is not in this sandbox: ${INSTEAD.get(name)}` };
    if (requirement !== "" && there === undefined) {
        const meant = misspelt(name, versions.keys());
        return {
            words: `${requirement} is not in this sandbox. ${meant === undefined ? "" : `Did you mean ${meant}? `}\`curl http://python.lab/\` lists what is.`,
        };
    }
    const list = (there ?? []).map(version => `${name}==${version}`);
    return {
        words:
            `${requirement} is not in this sandbox, which has ${list.join(" and ")}. Ask for that version, or turn on ` +
            `stand-ins in the network panel: then the nearest version answers.`,
        ...(standInsOn ? { standIns: Object.fromEntries([...versions].map(([one, all]) => [one, [...all]])) } : {}),
    };
}
