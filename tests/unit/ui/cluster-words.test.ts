import { expect, test } from "vitest";
import { sparkSetup } from "../../../src/lesson/cluster/hadoop/spark-setup";
import { memoryWarning } from "../../../src/ui/start/cluster-words";

test("a device with 4 GB is warned of Spark, whose tab alone takes over 3 GB", () => {
    expect(memoryWarning(sparkSetup.memory, 4)).toContain("too little");
    expect(memoryWarning(sparkSetup.memory, 8)).toBeUndefined();
});
