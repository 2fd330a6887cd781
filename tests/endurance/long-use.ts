/** Rounds of what students do, until the VM has been in use for DRYDOCK_ENDURANCE_MINUTES. */
import { expect, test } from "vitest";
import { delay } from "../../src/shared/async/abort";
import { freezeTab } from "../machine/frozen-tab";
import { enduranceMinutes } from "./duration";
import { survives, TEN_MINUTES } from "./frozen-tab";
import { answers, WEB, type Orchestrator } from "./orchestrator";
import type { PlaygroundMachine } from "./playground-machine";

/** Milliseconds between two rounds. It really passes, because the components' periodic work is part of the test. */
const READING = 60_000;

/** Milliseconds beyond the duration, in which the last round must end. */
const LAST_ROUND = 3_600_000;

/** MB of MemAvailable. With less, the kernel keeps dropping the code of the programs that run. */
const MEMORY_FLOOR = 50;

export function testLongUse(machine: PlaygroundMachine, cluster: Orchestrator): void {
    const minutes = enduranceMinutes();
    const duration = minutes * 60_000;
    const available = async () =>
        Math.floor(Number(/\d+/.exec(await machine.vm("grep MemAvailable /proc/meminfo"))?.[0]) / 1024);
    const kills = async () =>
        (await machine.vm("dmesg")).split("\n").filter(line => /out of memory|oom-kill/i.test(line));

    test(`long use: it stays healthy for ${minutes} minutes`, { timeout: duration + LAST_ROUND }, async () => {
        const began = performance.now();
        // what a freeze does to a cluster may show only much later
        await survives(machine, cluster, () => freezeTab(machine.vm, TEN_MINUTES));
        await cluster.clear();
        const components = await cluster.components();
        const atStart = await available();
        console.log(`${atStart} MB available at the start`);
        let rounds = 0;
        do {
            await cluster.create(WEB, 1);
            await answers(machine, WEB);
            await cluster.scale(WEB, 3);
            await cluster.update(WEB, 2);
            await answers(machine, WEB, 2);
            await cluster.clear();
            await delay(READING);
            rounds++;
            const minute = ((performance.now() - began) / 60_000).toFixed(1);
            console.log(`round ${rounds} done after ${minute} minutes, ${await available()} MB available`);
            // after every round, because the kernel's log keeps only its newest lines
            expect(await kills()).toEqual([]);
            expect(await cluster.components(), "a component has exited").toBe(components);
        } while (performance.now() - began < duration);

        await cluster.nodesAreReady();
        const atEnd = await available();
        console.log(`${rounds} rounds; ${atStart} MB available at the start, ${atEnd} MB at the end`);
        expect(atEnd).toBeGreaterThan(MEMORY_FLOOR);
    });
}
