// @tests-packs kafka
// @prebuilt playground/kafka
/** The image by itself, and the cluster that lessons start from. */
import { describe, expect, onTestFinished, test } from "vitest";
import { preparedName } from "../../../src/authoring/prebuilt/name";
import { kafka } from "../../../src/course/format/cluster-setup/kinds/kafka/roles";
import { advanceClock } from "../../../src/machine/guest/clock";
import { openHeadless } from "../../../src/image/headless/headless";
import { packNamed } from "../../../src/image/builder/packs/list";
import { playgroundId } from "../../../src/course/format/lesson-address";
import { playgroundOf } from "../../../src/course/format/playground/playground";
import { preparedPath } from "../../../src/machine/machine";
import { reports } from "../cluster-roles/reports";
import { nativeIfPossible } from "../machine";
import { PATIENCE, testClocks, usePlayground } from "../playground";
import { useGuest } from "../test-guest";
import { describeFiles } from "./describe-files";

describeFiles(packNamed("kafka"));

describe("the image", () => {
    const guest = useGuest({ native: nativeIfPossible });
    const { sh } = guest;
    const tool = (name: string) =>
        `docker exec -i one /opt/kafka/bin/kafka-${name}.sh --bootstrap-server localhost:9092`;
    const reported = () => expect.poll(() => reports(guest, kafka), PATIENCE);

    test("is a broker without any setting, which the Cluster panel reads, and keeps messages over a restart", async () => {
        await sh("docker run -qd --name one apache/kafka");
        await reported().toEqual({ one: [] });
        await sh(`${tool("topics")} --create --topic news; echo Grüße | ${tool("console-producer")} --topic news`);
        await sh("docker restart one");
        expect(await sh(`${tool("console-consumer")} --topic news --from-beginning --max-messages 1`)).toContain(
            "Grüße",
        );
        await reported().toEqual({ one: [{ topic: "news", partition: 0, leader: 1, replicas: [1], inSync: [1] }] });
    });

    test("turns variables into properties, and exits with the reason if they are not enough", async () => {
        const said = await sh(`docker run -q --rm -e 'KAFKA_A_B__C___D=$x y' -e KAFKA_HEAP_OPTS=-Xmx99m apache/kafka \\
            sh -c '! /etc/kafka/docker/run && cat /opt/kafka/config/server.properties'`);
        expect(said).toContain('Missing required configuration "process.roles"');
        expect(said).toMatch(/^a\.b_c-d=\$x y$/m);
        expect(said).not.toContain("heap.opts");
    });

    test("has a class archive that fits its jars as they are pulled", async () => {
        const version = "/opt/kafka/bin/kafka-topics.sh --version";
        expect(await sh(`docker run -q --rm -e KAFKA_OPTS=-Xshare:on apache/kafka ${version}`)).toMatch(/^4\.1\.\d+$/);
    });
});

describe("the cluster", () => {
    const TOPICS = "kafka-topics.sh --bootstrap-server kafka1:9092";
    const playground = usePlayground(playgroundId("kafka"), () => fill("old"));
    const { sh } = playground;
    const inSync = (topic: string) =>
        expect.poll(() => sh(`kcat -b kafka1 -m 60 -L -t ${topic} | grep -c 'isrs: .,.,.'`), PATIENCE).toBe("3");
    const fill = async (topic: string): Promise<void> => {
        await sh(`${TOPICS} --create --topic ${topic} --partitions 3 --replication-factor 3`);
        await sh(`seq -f '%g:value' 100 | kcat -b kafka2 -m 60 -P -t ${topic} -K:`);
    };
    const stillWorks = async (topic: string) => {
        await inSync("old");
        await fill(topic);
        const read = `kcat -b kafka3 -m 60 -G ${topic} -X auto.offset.reset=earliest -q -c 200 old ${topic}`;
        expect(await sh(`${read} | grep -c value`)).toMatch(/^200$/m);
        await inSync(topic);
    };

    test("a tool in the shared JVM has its own status, streams and working directory", async () => {
        await playground.target.write("my files/client.properties", "client.id=mine\n");
        expect(await sh(`(cd 'my files' && ${TOPICS} --command-config client.properties --list)`)).toContain("old");
        expect(await sh(`${TOPICS} --describe --topic 'no such' 2>errors; echo $?`)).toMatch(
            /^Error.*'no such'.*\s+1$/,
        );
        expect(await sh("cat errors")).toContain("IllegalArgumentException");
    });

    test("a tool says so if its container is paused", async () => {
        const said = await sh(`docker pause client && ! ${TOPICS} --list && docker unpause client`);
        expect(said).toContain("docker unpause client");
    });

    testClocks(playground, stillWorks, ["+1 year"]);
});

test("the cluster works on a computer whose clock is behind its checkpoint", async () => {
    const lesson = playgroundOf(playgroundId("kafka"))!;
    const guest = await openHeadless({
        leastMemory: lesson.requires.memory,
        prepared: preparedPath(preparedName(lesson)!),
        setClock: agent => advanceClock(agent, Date.UTC(2021, 5)),
    });
    onTestFinished(() => guest.machine.stop());
    const create = "kafka-topics.sh --bootstrap-server kafka1:9092 --create --topic behind --replication-factor 3";
    expect((await guest.agent.exec(create.split(" "))).stdout).toContain("Created topic behind");
    await advanceClock(guest.agent, Date.UTC(2036, 5));
    expect((await guest.agent.exec(["date", "+%Y"])).stdout).toBe("2036\n");
});
