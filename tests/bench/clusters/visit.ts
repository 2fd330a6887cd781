/** A first visit to a cluster's playground in Chromium, with the pauses of a student who reads. */
import type { Page } from "playwright-core";
import { until } from "../../../src/shared/async/abort";
import { DrydockError } from "../../../src/shared/errors";
import { openBrowser } from "../../browser/chromium";
import { Student } from "../../browser/student";
import { countBytes, visitOf } from "../browser";
import { STEP_SHARE } from "../flags";
import { median, succeed } from "../measure";
import { peakMemory } from "../processes";
import type { Figures } from "./figures";
import type { Scenario } from "./scenarios";

/** Milliseconds. It only catches a hang. */
const TIMEOUT = 240_000;

/** Seconds from the navigation to the end of the last command, by the page's own clock. */
const lastEnd = (page: Page): Promise<number> =>
    page.evaluate(() => {
        const { startTime, duration } = performance.getEntriesByName("drydock:command").at(-1)!;
        return (startTime + duration) / 1000;
    });

/** `reading`: seconds after the listing of nodes. `say` gets each figure at once, in case a later command fails. */
export async function visitCluster(
    url: string,
    scenario: Scenario,
    reading: number,
    say: (line: string) => void,
): Promise<Figures> {
    const browser = await openBrowser();
    try {
        const page = browser.context.pages()[0] ?? (await browser.context.newPage());
        const student = new Student(page);
        const { runner } = visitOf(student);
        const time = async (command: string) => (await succeed(runner, command)).seconds;
        const read = (share = STEP_SHARE) => page.waitForTimeout(1000 * reading * share);
        const said = (key: keyof Figures, value: number): number => {
            say(`${key} ${value.toFixed(2)}`);
            return value;
        };

        const allBytes = countBytes(page);
        const checkpointBytes = countBytes(page, address => address.includes("/vm/prepared/"));
        await student.open(url, scenario.playground);
        await until(async () => ((await runner.run(scenario.nodes)).code === 0 ? true : undefined), {
            every: 2_000,
            timeout: TIMEOUT,
            what: "A listing of Ready nodes",
        });
        const ready = said("ready", await lastEnd(page));
        const download = said("download", (await allBytes()) / 1e6);
        const checkpoint = said("checkpoint", (await checkpointBytes()) / 1e6);
        // the answer that there is no such file has some bytes too
        if (checkpoint < 1)
            throw new DrydockError(
                "bench.no-checkpoint",
                `${url} sent no prebuilt checkpoint for ${scenario.playground}.`,
                "Run `npm run drydock -- image build --all` where it is served.",
            );

        await read(1);
        const firstList = said("firstList", await time(scenario.list));
        if (scenario.beforeReplicas) await time(scenario.beforeReplicas);
        await read();
        const replicas = said("replicas", await time(scenario.replicas));
        const later: number[] = [];
        while (later.length < 3) {
            await read();
            later.push(await time(scenario.list));
        }
        const laterList = said("laterList", median(later));

        await time("grep MemTotal /proc/meminfo");
        const memory = said("memory", await shownMemory(student));

        await time(scenario.beforeFault);
        let recovery: number;
        if (scenario.button === undefined) {
            await read();
            recovery = await time(scenario.recovery);
        } else {
            await page.getByRole("tab", { name: "Cluster", exact: true }).click();
            await read();
            const button = page.getByRole("button", { name: scenario.button, exact: true });
            await button.waitFor({ timeout: TIMEOUT });
            const clicked = await page.evaluate(() => performance.now() / 1000);
            await button.click();
            await time(scenario.recovery);
            recovery = (await lastEnd(page)) - clicked;
        }
        said("recovery", recovery);
        const tabMemory = said("tabMemory", peakMemory());
        return { ready, checkpoint, download, memory, tabMemory, firstList, laterList, replicas, recovery };
    } finally {
        await browser.close();
    }
}

/** MB. The terminal draws a moment after a command has ended. */
async function shownMemory(student: Student): Promise<number> {
    const look = async () => /MemTotal:\s+(\d+) kB/.exec(await student.terminalText())?.[1];
    return Number(await until(look, { every: 200, timeout: TIMEOUT, what: "The output of grep" })) / 1024;
}
