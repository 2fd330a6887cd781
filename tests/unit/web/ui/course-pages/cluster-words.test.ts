import { expect, test } from "vitest";
import { sparkCluster } from "../../../../../src/course/format/cluster-setup/kinds/spark/spark";
import { memoryWarning } from "../../../../../src/web/ui/course-pages/cluster-words";

test("a device with 4 GB is warned of Spark, whose tab alone takes over 3 GB", () => {
    expect(memoryWarning(sparkCluster.setup().memory, 4)).toContain("too little");
    expect(memoryWarning(sparkCluster.setup().memory, 8)).toBeUndefined();
});
