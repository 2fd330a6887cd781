/** The Compose file and the server's image, on a real engine. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { findMirrors } from "../../../src/image/builder/pins/mirrors";
import { canRunNatively } from "../../../src/machine/native/native-machine";
import { projectVersion, root } from "../../../src/shared/node/project";
import { startEngine } from "../../sandboxes/docker-engine";
import { newGroup, shared } from "../../sandboxes/fixtures";
import { forwardPort } from "../../sandboxes/forward-port";
import { classStudent, deployedImages, joinCodeIn } from "./deployed-class";

const engine = shared(startEngine);
let loaded: Promise<unknown> | undefined;

async function withServerImage() {
    const { server } = await deployedImages();
    const started = await engine();
    await (loaded ??= started.docker("load", "-i", server.file));
    return { ...started, ref: server.ref };
}

describe.runIf(canRunNatively())("the server's image", () => {
    test("it runs without root, and has no development tools and none of this computer's settings", async () => {
        const { docker, ref } = await withServerImage();
        const run = (script: string, ...options: string[]) =>
            docker("run", "--rm", "--network=none", "--entrypoint=sh", ...options, ref, "-ec", script);
        // only root can search every folder
        const sh = (script: string) => run(script, "--user=0");
        expect(await run("id -un; drydock --version")).toBe(`drydock\n${projectVersion()}\n`);
        const wanted = /(\.npmrc|pip\.conf|^\/etc\/apt\/|\/drydock\/node_modules\/(vite|tsx)\/)$/;
        const filter = `fs.readFileSync(0, "utf8").split("\\n").filter(path => /${wanted.source}/.test(path)).join()`;
        // the project's own, for the guest's Python image
        const pipConf = "vm-images/hub/python/pip/pip.conf";
        expect(await sh(`tar -cvf /dev/null /etc /opt /usr | node -p '${filter}'`)).toBe(
            `/opt/drydock/node_modules/tsx/,/opt/drydock/${pipConf}\n`,
        );
        expect(await sh(`cat /opt/drydock/${pipConf}`)).toBe(readFileSync(join(root, pipConf), "utf8"));
        const settings = await sh("env; tar -c /etc");
        expect(settings).toContain("BEGIN CERTIFICATE");
        for (const mirror of await findMirrors({ log: "/dev/null" })) expect(settings.includes(mirror)).toBe(false);
    });

    test("the Compose file runs a class whose students and sandboxes outlive its container", async () => {
        const { docker, folder, pid } = await withServerImage();
        const project = newGroup();
        const settings = join(folder, `${project}.env`);
        writeFileSync(
            settings,
            `DRYDOCK_ADDRESS=http://lab.test:5173/\nDOCKER_GID=0\nDOCKER_SOCKET=${folder}/docker.sock\n`,
        );
        const compose = (...argv: string[]) =>
            docker(
                "compose",
                "-p",
                project,
                "--env-file",
                settings,
                "-f",
                join(root, "vm-images/deploy/compose.yaml"),
                ...argv,
            );
        const { port, stop } = await forwardPort(pid, 5173);
        onTestFinished(async ({ task }) => {
            if (task.result?.state === "fail") console.error(await compose("logs"));
            await compose("down", "--volumes").finally(stop);
        });

        await compose("up", "--detach", "--wait");
        const { sh } = await classStudent(port, await joinCodeIn(() => compose("logs")));
        await sh("docker run --name first busybox echo working");
        for (const path of ["", "vm/image.json"])
            expect((await fetch(`http://127.0.0.1:${port}/${path}`)).status).toBe(200);

        await compose("up", "--detach", "--wait", "--force-recreate");
        expect(await sh("docker logs first")).toBe("working");
    });
});
