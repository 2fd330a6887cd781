// @tests-packs spark
// @prebuilt playground/spark
/** The image by itself, and the cluster that lessons start from. */
import { describe, expect, test } from "vitest";
import { packNamed } from "../../../src/image/builder/packs/list";
import { playgroundId } from "../../../src/course/format/lesson-address";
import { nativeIfPossible } from "../machine";
import { testClocks, usePlayground } from "../playground";
import { useGuest } from "../test-guest";
import { describeFiles } from "./describe-files";

describeFiles(packNamed("spark"));

describe("the image", () => {
    const { sh } = useGuest({ native: nativeIfPossible });

    test("fits its class archive, and spark-submit runs a query through Parquet", async () => {
        const printed =
            await sh(`docker run -qi -e SPARK_SUBMIT_OPTS=-Xshare:on apache/spark sh -c 'cat >a.py; spark-submit a.py' <<END
from pyspark.sql import SparkSession
spark = SparkSession.builder.getOrCreate()
spark.createDataFrame([("a", 1), ("a", 2)], "k string, v int").groupBy("k").sum().write.parquet("sums")
print(*spark.read.parquet("sums").first())
END`);
        expect(printed).toMatch(/^a 3$/m);
    });
});

describe("the cluster", () => {
    const playground = usePlayground(playgroundId("spark"));
    const { said } = playground;

    test("cell keeps variables, reports errors, and interrupts the kernel when it is ended", async () => {
        expect(await said(`echo 'word = "Grüße"' | cell; cell word`)).toBe("'Grüße'");
        expect(await said("cell 1/0 2>errors; echo $?; cat errors")).toMatch(/^1\s+ZeroDivisionError/);
        expect(await said("timeout 15 cell 'import time; time.sleep(9999)'; cell '6 * 7'")).toBe("42");
    });

    testClocks(playground, async () => {
        const hosts = "sc.parallelize([1, 2], 2).map(lambda _: os.uname().nodename).collect()";
        expect(await said(`cell 'import os; print(*sorted(${hosts}))'`)).toContain("worker1 worker2");
    });
});
