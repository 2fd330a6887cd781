// @module-tag slow
// @packs kafka
// @prebuilt playground/kafka
/** A large cluster loads its disk on demand, from a base of its own. */
import { test } from "vitest";
import { openPrefetchingClass } from "../../deployments/prefetching-class";

const LESSON = "data/kafka";

test("a cluster works without the server once its lesson has been open", { timeout: 1_800_000 }, async () => {
    const { server, lesson, prefetched } = await openPrefetchingClass([LESSON]);
    await lesson.student.open(lesson.url, LESSON);
    await prefetched(LESSON);
    await server.stop("SIGKILL");

    // most of these are in no process's memory
    await lesson.succeeds("docker exec kafka1 sh -c 'cat /opt/kafka/libs/*.jar >/dev/null'");
    await lesson.succeeds("kafka-topics.sh --bootstrap-server kafka1:9092 --create --topic away");
    await lesson.succeeds("docker run --rm debian:trixie-slim true");
});
