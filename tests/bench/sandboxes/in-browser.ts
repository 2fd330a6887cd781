/** Seconds in Chromium, each on a first visit. */
import { delay } from "../../../src/shared/async/abort";
import { openBrowser } from "../../browser/chromium";
import { Student } from "../../browser/student";
import { visitOf, type Visit } from "../browser";
import { scenarios } from "../clusters/scenarios";
import { buildFlask, flaskFiles, layInFlask, median, succeed } from "../measure";
import { flask } from "../workload";

async function visit<T>(url: string, lesson: string, use: (visit: Visit) => Promise<T>) {
    const browser = await openBrowser();
    try {
        const student = new Student(browser.context.pages()[0] ?? (await browser.context.newPage()));
        await delay(3_000); // the browser's own start, and the pool's refill
        await student.open(url, lesson);
        return await use(visitOf(student));
    } finally {
        await browser.close();
    }
}

/** The median of five. One more goes first: it takes the sandbox that the server has checked, and has the page compressed. */
export async function promptTime(link: string) {
    const seconds: number[] = [];
    const prompt = () => performance.getEntriesByName("drydock:prompt")[0]?.startTime;
    while (seconds.length < 6)
        seconds.push(
            (await visit(link, "images/flask", async ({ student }) =>
                (await student.page.waitForFunction(prompt)).jsonValue(),
            ))! / 1_000,
        );
    console.error(`prompts  ${seconds.map(one => one.toFixed(2)).join(" ")} s`);
    return median(seconds.slice(1));
}

const EXPRESS = `mkdir /tmp/express && cd /tmp/express && echo '{"dependencies":{"express":"4"}}' >package.json && printf 'FROM node:20-slim\\nWORKDIR /app\\nCOPY package.json .\\nRUN npm install\\n' >Dockerfile && docker pull -q node:20-slim`;

export const buildTimes = (place: "sandbox" | "tab", url: string) =>
    visit(url, "images/flask", async ({ runner, student }) => {
        await succeed(runner, `[ ${place === "tab" ? "!" : ""} -e /etc/drydock/sandbox ]`);
        await layInFlask(runner, flaskFiles());
        await delay(place === "tab" ? 60_000 : 5_000); // the tab's warm-up
        const build = await buildFlask(runner, `docker build -t bench-flask ${flask.folder}`, "bench-flask");
        const response = await succeed(runner, flask.answer);
        await succeed(runner, EXPRESS);
        const express = await student.type("docker build -t express .", { timeout: 1_200_000 });
        await succeed(runner, "docker run --rm express ls node_modules/express");
        const shown = [build, response, express].map(({ seconds }) => seconds.toFixed(1));
        console.error(
            `${place.padEnd(8)} Flask build ${shown[0]} s, first response ${shown[1]} s, Express build ${shown[2]} s`,
        );
        return { flask: build.seconds + response.seconds, express: express.seconds };
    });

export function wordCountTime(link: string) {
    const { playground, nodes, list, beforeReplicas, replicas } = scenarios.spark;
    return visit(link, playground, async ({ runner, student }) => {
        await succeed(runner, `until ${nodes} && ${list}; do sleep 1; done`);
        console.error(
            `spark    ready ${((await student.page.evaluate(() => performance.now())) / 1_000).toFixed(0)} s after the navigation`,
        );
        await succeed(runner, beforeReplicas!);
        return (await succeed(runner, replicas)).seconds;
    });
}
