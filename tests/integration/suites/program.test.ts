import { expect, test } from "vitest";
import { runProgram } from "../../suites/program";

// Vitest exits on SIGTERM and leaves its worker running.
test("stopping a job also stops the processes that it has started", async () => {
    const worker = `process.on("SIGTERM", () => { console.log("stopped"); process.exit(); });
        console.log("running");
        setTimeout(() => console.log("ran to its end"), 20_000);`;
    const stop = new AbortController();
    let output = "";
    const log = (text: string) => {
        output += text;
        stop.abort();
    };
    const command = ["sh", "-c", `sh -c '"$0" -e "$1" & wait' "$0" "$1" & wait`, process.execPath, worker];
    await runProgram(command, { log, signal: stop.signal });
    expect(output).toBe("running\nstopped\n");
});
