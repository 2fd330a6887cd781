/**
 * The container in which a project's test suite runs. The suite and its reports are only in that container's memory. It
 * has the VM's network and /tmp, and its `docker` is the VM's own, which sees the VM's files and not the suite.
 */
import type { Agent } from "../../../machine/agent/agent";
import { delay } from "../../../shared/async/abort";
import { decodeText } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { msg, type Translatable } from "../../../shared/i18n/message";
import type { SuiteReport } from "../../checks/check";
import { filesOf } from "../../format/file-tree";
import type { Suite } from "../../format/lesson";
import { SUITE_FOLDER, SUITE_PATH } from "../../format/parse/suite";
import { WORKSPACE } from "../../workspace/workspace";
import { forLinux, isSubmitted } from "../submitted-files";
import { isBrokenFile, readJunit } from "./junit";

const [VM, REPORTS, LOG] = ["/.vm", "/results/reports", "/results/log"];
const BUSYBOX = `${VM}/usr/bin/busybox`;

/**
 * Suites often look for the project in the folder above their own. For the VM, that path is the workspace too. The
 * container must outlive the interrupt that ends a suite.
 */
const START = `mkdir -p /suite && mount --bind ${WORKSPACE} /suite
id=$(docker run --detach --init --user 0 --network host --no-healthcheck --tmpfs /suite:exec --tmpfs /results \\
    -v /:${VM} -v ${WORKSPACE}:${WORKSPACE} -v /tmp:/tmp -v /run/docker.sock:/var/run/docker.sock \\
    -e REPORTS=${REPORTS} --entrypoint ${BUSYBOX} "$1" sh -c 'trap "" INT; exec ${BUSYBOX} sleep 999999')
docker inspect --format '{{.Id}} {{.State.Pid}}' "$id"`;

const LINK_PROJECT = `cd ${WORKSPACE}; for name in * .[!.]*; do
    case $name in ${SUITE_FOLDER} | node_modules | package.json) ;; *) [ ! -e "$name" ] || ln -s "$PWD/$name" /suite/ ;; esac
done`;

const dockerCommand = (words: string): string => `#!${BUSYBOX} sh
exec ${BUSYBOX} chroot ${VM} /bin/sh -c 'cd "$0" 2>/dev/null || cd ${WORKSPACE}; PATH=/usr/local/bin:/usr/bin exec ${words} "$@"' "$PWD" "$@"
`;

/** Milliseconds in which an interrupted suite can write its report. */
const GRACE = 30_000;

const MOST_REPORTS = 500;

export class SuiteContainer {
    private constructor(
        private readonly agent: Agent,
        private readonly suite: Suite,
        readonly id: string,
        /** The container's root, for the agent. */
        private readonly root: string,
    ) {}

    /** Call it before the submission is there, which could change the image. Rejects with "project.setup-failed". */
    static async start(agent: Agent, suite: Suite, signal: AbortSignal): Promise<SuiteContainer> {
        const succeed = async (argv: string[]): Promise<string> => {
            const { code, stdout, stderr } = await agent.exec(argv, { signal });
            if (code === 0) return stdout;
            throw new DrydockError(
                "project.setup-failed",
                msg("The project's test suite could not be set up: {output}", {
                    output: (stdout + stderr).slice(-400),
                }),
                msg("Its author can check it with `solve`."),
            );
        };
        const [id, pid] = (await succeed(["sh", "-ec", START, "sh", suite.image])).trim().split(" ") as [
            string,
            string,
        ];
        const root = `/proc/${pid}/root`;
        await agent.files.makeFolder(root + REPORTS);
        for (const [name, words] of Object.entries({ docker: "docker", "docker-compose": "docker compose" }))
            await agent.files.write(`${root}/usr/local/bin/${name}`, dockerCommand(words), { mode: 0o755 });
        for (const [path, written] of filesOf(suite.files)) {
            const { content, mode } = forLinux(path, written);
            if (isSubmitted(path)) await agent.files.write(`${root}${SUITE_PATH}/${path}`, content, { mode, signal });
        }
        if (suite.setup) await succeed(["docker", "exec", "-w", SUITE_PATH, id, "sh", "-ec", suite.setup]);
        return new SuiteContainer(agent, suite, id, root);
    }

    /** Runs the suite, and removes the container. */
    async run(signal: AbortSignal): Promise<SuiteReport> {
        const { agent, suite, id } = this;
        const script = `exec >${LOG} 2>&1; ${BUSYBOX} sh -c '${LINK_PROJECT}'\n${suite.run}`;
        const running = agent.exec(["docker", "exec", "-w", WORKSPACE, id, "sh", "-c", script], { signal });
        const exitsWithin = async (milliseconds: number): Promise<boolean> => {
            const done = new AbortController();
            const late = delay(milliseconds, done.signal).then(() => false);
            return Promise.race([running.then(() => true), late]).finally(() => done.abort());
        };
        let obstacle: Translatable | undefined;
        if (!(await exitsWithin(suite.minutes * 60_000))) {
            obstacle = msg(
                "The test suite did not finish within {minutes, plural, one {# minute} other {# minutes}}.",
                {
                    minutes: suite.minutes,
                },
            );
            await agent.exec(["docker", "exec", id, BUSYBOX, "kill", "-INT", "-1"], { signal });
            await exitsWithin(GRACE);
        }
        const report = await this.#read(obstacle, signal);
        await agent.exec(["docker", "rm", "--force", id], { signal });
        return report;
    }

    async #read(late: Translatable | undefined, signal: AbortSignal): Promise<SuiteReport> {
        const { agent, root } = this;
        if (!(await agent.files.stat(root + LOG)))
            return { tests: [], obstacle: msg("The test suite's own container was stopped.") };
        const entries = await agent.files.list(root + REPORTS, { recursive: true, signal });
        const paths = entries
            .filter(({ kind, path }) => kind === "file" && path.endsWith(".xml"))
            .map(({ path }) => path);
        const tests = [];
        for (const path of paths.slice(0, MOST_REPORTS))
            tests.push(...readJunit(decodeText(await agent.files.read(`${root}${REPORTS}/${path}`, { signal }))));
        const { stdout: log } = await agent.exec(["tail", "-c", "2000", root + LOG], { signal });
        const obstacle =
            late ??
            (tests.length === 0
                ? msg("The test suite reported no test: {output}", { output: log.slice(-400) })
                : undefined);
        // pytest says so if it was told to stop at a failure, or to exit
        const hasStopped = obstacle !== undefined || /^!{3,} .* !{3,}$/m.test(log) || paths.length > MOST_REPORTS;
        return {
            tests,
            obstacle,
            incomplete: tests.find(isBrokenFile)?.details ?? (hasStopped ? log || " " : undefined),
        };
    }
}
