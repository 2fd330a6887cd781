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

    test("takes Spark SQL, Janino and Scala's lambdas from the archive", async () => {
        const sources =
            await sh(`docker run -qi -e SPARK_SUBMIT_OPTS=-Xlog:class+load:file=loaded apache/spark sh -c 'cat >a.py; spark-submit a.py >&2; cat loaded' <<END | grep -E 'janino|catalyst.analysis'
from pyspark.sql import SparkSession
SparkSession.builder.getOrCreate().range(3).show()
END`);
        for (const name of [/janino\.UnitCompiler /, /analysis\.Analyzer /, /analysis\.Analyzer\S+Lambda/])
            expect(sources.split("\n").find(line => name.test(line))).toContain("source: shared objects file");
    });

    test("its scripts start and stop a cluster and a history server, and a Hive table outlives its session", async () => {
        const printed = await sh(`docker run -qi --init -h chief apache/spark bash -e <<'END'
shows() { until python3 -c 'import sys, requests; assert sys.argv[2] in requests.get(sys.argv[1]).text' "$@" 2>/dev/null; do sleep 1; done; }
query() {
    echo "from pyspark.sql import SparkSession; spark = SparkSession.builder.enableHiveSupport().getOrCreate(); $1" >a.py
    spark-submit --conf spark.eventLog.enabled=true a.py </dev/null
}
mkdir /tmp/spark-events
/opt/spark/sbin/start-master.sh
SPARK_WORKER_WEBUI_PORT=8091 /opt/spark/sbin/start-worker.sh spark://chief:7077 -c 1 -m 512M
shows http://chief:8080/json/ :8091
/opt/spark/sbin/start-master.sh || true
/opt/spark/sbin/stop-worker.sh
/opt/spark/sbin/stop-master.sh
query 'spark.range(7).write.saveAsTable("kept")'
query 'print("rows", spark.table("kept").count())'
/opt/spark/sbin/start-history-server.sh
shows http://chief:18080/api/v1/applications a.py
/opt/spark/bin/spark-shell || true
END`);
        expect(printed).not.toContain("failed to launch");
        expect(printed).toMatch(/Master running as process \d+/);
        expect(printed).toMatch(/^stopping .*Worker\nstopping .*Master$/m);
        expect(printed).toMatch(/^rows 7$/m);
        expect(printed).toContain("spark-shell: not found in this sandbox's image");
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
