/** Commands with --internet, in a namespace without a route out. */
// @module-tag slow
// @debian nginx-light dnsmasq-base openssl iproute2
import { execFile } from "node:child_process";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { KINDS } from "../../../src/hosting/mirror/upstream";
import { canRunNatively } from "../../../src/machine/native/native-machine";
import { root } from "../../../src/shared/node/project";
import { PROJECT, projectSources, rightFiles, writeFiles } from "../../class/project-course";
import { startTestInternet, type TestInternet } from "../../internet/namespaces";
import { temporaryFolder } from "../../unit/classroom/server/test-class";

const HOST = "get.vendor.org";
const INTERNET = ["--internet", ...KINDS.flatMap(kind => ["--mirror-from", `${kind}=off`])];

describe.runIf(canRunNatively())("--internet", () => {
    let internet: TestInternet;

    beforeAll(async () => {
        internet = await startTestInternet([HOST]);
        internet.put(`${HOST}/tool`, "downloaded");
        return () => internet.close();
    });

    /** Resolves to the JSON that the command prints, whatever its status. */
    function drydock(command: string, ...argv: string[]): Promise<Record<string, unknown>> {
        const main = ["--import", "tsx", join(root, "src/cli/main.ts"), command, "--json", ...argv];
        const [program, ...rest] = internet.onComputer(process.execPath, ...main);
        return new Promise((resolve, reject) =>
            execFile(program, rest, { env: internet.env }, (error, stdout) =>
                stdout === "" ? reject(error) : resolve(JSON.parse(stdout)),
            ),
        );
    }

    test("`exec` connects only with it, and then names the hosts", async () => {
        const download = ["--native", "--", `curl -fs http://${HOST}/tool`];
        expect(await drydock("exec", ...INTERNET, ...download)).toMatchObject({
            stdout: "downloaded",
            internet: { hosts: [HOST] },
        });
        const without = await drydock("exec", ...download);
        expect(without).toMatchObject({ code: 22, stdout: "" });
        expect(without).not.toHaveProperty("internet");
    });

    test("`check` builds a project that downloads, and its result says so", async () => {
        const Dockerfile = `${rightFiles.Dockerfile!}RUN wget -O /tmp/tool http://${HOST}/tool\n`;
        const [course, files] = [projectSources, { ...rightFiles, Dockerfile }].map(all =>
            writeFiles(temporaryFolder(), all),
        );
        const result = await drydock("check", files!, "--project", PROJECT, "--course", course!, ...INTERNET);
        expect(result).toMatchObject({ internet: { hosts: [HOST] } });
        expect(JSON.stringify(result.notes)).toContain(`had internet access, and connected to ${HOST}`);
        expect(JSON.stringify(result.items).match(/"status":"[\w-]+"/g)).toEqual(Array(3).fill('"status":"passed"'));
    });
});
