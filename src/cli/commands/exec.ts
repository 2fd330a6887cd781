/** `exec -- <shell command>`: runs one command in a fresh guest and passes on its streams and its status. */
import { parseArgs } from "node:util";
import { Readable, Writable } from "node:stream";
import { DrydockError } from "../../shared/errors";
import type { Command } from "../command";
import { sandboxFlags, sandboxHelp, sandboxSettings, withSandboxMachines } from "../sandboxes";
import { openRelays } from "../internet";
import { mirrorFlags, mirrorHelp, mirrorSettings, openMirror } from "../mirror";
import { buildPack } from "../build/on-demand";
import { readCourses } from "../../authoring/course-folder";
import { readFrozen } from "../../image/headless/frozen/folder";
import { withFrozenCourses } from "../../image/headless/frozen/scope";
import { openHeadless } from "../../image/headless/headless";
import { usage } from "../../shared/node/usage";
import { RefusalWatch } from "../../course/checks/explain/too-new";
import { inEnglish } from "../../shared/i18n/translate";
import { instructionsOf } from "../../machine/machine";
import { packsOfLesson } from "../../authoring/lesson-packs";
import { hostOfTerminal } from "../../course/format/cluster-setup/cluster";
import { kindOf } from "../../course/format/cluster-setup/registry";
import type { Lesson } from "../../course/format/lesson";
import { clusterPlaygrounds } from "../../course/format/playground/playground";
import { clusterOptions, startCluster } from "../../authoring/solve/start-cluster";
import type { Internet } from "../../sandbox/internet/internet";
import { NOTE_HEADER } from "../../sandbox/internet/request-events";
import type { GuestRelay } from "../../sandbox/relay/guest-relay";
import { ensurePacks } from "../set-up";

const PLAYGROUND_KINDS: readonly string[] = clusterPlaygrounds.map(({ cluster }) => kindOf(cluster!));

export const exec: Command = {
    name: "exec",
    summary: "run a shell command in a fresh guest and exit with its status",
    help: `npm run drydock -- exec [--memory MB] [--native] [--stand-ins] [--course FOLDER]… [--mirror] [--sandboxes DRIVER] [--json]
                        [--internet] [--cluster KIND] -- <shell command>

Starts the VM from its snapshot, runs the command with bash in /workspace, streams its output and exits with its status.
A pack that the command needs is built first.

  --memory MB   guest memory; any size but the snapshot's boots cold (about 15 s longer)
  --native      run the command AS ROOT ON THIS COMPUTER'S KERNEL instead of in the emulator: seconds instead of minutes, but in
                namespaces that are no security boundary, and without limits on memory and CPUs. Only for commands that you
                trust. Needs Linux on x86-64 and root
  --cluster KIND  start that playground's cluster first: ${PLAYGROUND_KINDS.join(", ")}. The command runs
                where the playground's first terminal is, which in a swarm is node1. Without a prebuilt checkpoint, as on a
                sandbox, the setup takes minutes; its progress goes to standard error
  --stand-ins   substitute similar images for those that the sandbox lacks
  --course FOLDER  with the packages and images that \`bundle add project\` froze into this course; may be repeated
  --json        print one object {code, stdout, stderr, seconds, instructions} at the end instead of streaming; with --internet
                also internet: {hosts}

${mirrorHelp}

${sandboxHelp}

  npm run drydock -- exec -- 'docker run --rm busybox echo hi'`,

    async run(argv) {
        const split = argv.indexOf("--");
        if (split < 0 || split === argv.length - 1)
            throw usage("exec", "the shell command is missing: exec -- 'docker ps'");
        const { values } = parseArgs({
            args: argv.slice(0, split),
            options: {
                memory: { type: "string" },
                native: { type: "boolean", default: false },
                cluster: { type: "string" },
                "stand-ins": { type: "boolean", default: false },
                course: { type: "string", multiple: true },
                json: { type: "boolean", default: false },
                ...mirrorFlags,
                ...sandboxFlags,
            },
        });
        const memory = values.memory === undefined ? undefined : Number(values.memory);
        if (memory !== undefined && !(Number.isInteger(memory) && memory >= 128 && memory <= 2000))
            throw usage("exec", "--memory takes a whole number of MB from 128 to 2000");
        const sandboxes = sandboxSettings("exec", values);
        if (sandboxes && values.native) throw usage("exec", "choose --native or --sandboxes");
        if (sandboxes && memory !== undefined)
            throw usage("exec", "with --sandboxes, use --sandbox-memory in place of --memory");
        const playground =
            values.cluster === undefined ? undefined : chooseCluster(values.cluster, values.native, memory);
        const command = argv.slice(split + 1).join(" ");

        const frozen = await Promise.all((values.course ? await readCourses(values.course) : []).map(readFrozen));
        const mirrored = mirrorSettings("exec", values);
        if (playground) await ensurePacks(packsOfLesson(playground));
        return withSandboxMachines(sandboxes, async machines => {
            const forCluster = playground && (await clusterOptions(playground, machines?.offer, memory));
            const mirror = await openMirror(mirrored);
            const relay = (await openRelays(mirrored))?.client();
            let connections: GuestRelay;
            const guest = await withFrozenCourses(frozen, () =>
                openHeadless({
                    memory,
                    native: values.native,
                    sandbox: machines?.create(),
                    standIns: values["stand-ins"],
                    buildPack,
                    mirror,
                    // a cluster is made of the catalogue's images
                    ...(!playground && { mirrorBefore: "catalogue" }),
                    watch: printNotes,
                    relay,
                    followRelay: given => (connections = given).noticed.listen(({ text }) => console.error(text)),
                    ...forCluster,
                }),
            );
            try {
                await guest.engineReady();
                if (playground) await startCluster(playground, guest);
                const host = hostOfTerminal(playground?.cluster, 1);
                return await runIn(
                    guest,
                    [...(host ? ["on", host] : []), "bash", "-lc", command],
                    values.json && connections!,
                );
            } finally {
                mirror?.close();
                guest.close();
                await guest.machine.stop();
                process.stdin.destroy(); // an open pipe would keep the process alive
            }
        });
    },
};

/** The playground with that cluster. `memory`: MB. Throws "cli.usage". */
function chooseCluster(kind: string, native: boolean, memory: number | undefined): Lesson {
    const playground = clusterPlaygrounds.find(({ cluster }) => kindOf(cluster!) === kind);
    if (!playground) throw usage("exec", `--cluster takes one of ${PLAYGROUND_KINDS.join(", ")}, not "${kind}"`);
    if (native)
        throw usage(
            "exec",
            "--cluster does not go with --native, because a cluster changes the kernel's settings and clock",
        );
    const least = playground.requires.memory;
    if (memory !== undefined && memory < least)
        throw usage("exec", `--cluster ${kind} needs --memory ${least} or more`);
    return playground;
}

/** What a terminal would show before its next prompt goes to standard error. */
function printNotes(internet: Internet): Internet {
    const printed = new Set<string>();
    return async (request, tell) => {
        const response = await internet(request, tell);
        const note = response.headers.get(NOTE_HEADER);
        if (note !== null && !printed.has(note)) console.error(note);
        if (note !== null) printed.add(note);
        return response;
    };
}

/** Resolves to the exit status. `json`: the guest's connections, if the result is printed as JSON. */
async function runIn(
    guest: Awaited<ReturnType<typeof openHeadless>>,
    argv: string[],
    json: GuestRelay | false,
): Promise<number> {
    const before = await instructionsOf(guest.machine);
    const started = performance.now();
    const child = await guest.agent.spawn(argv, { cwd: "/workspace" });
    const refusal = new RefusalWatch();
    const [output, errors] = [refusal.watch(child.stdout), refusal.watch(child.stderr)];
    const printVersions = async (): Promise<void> => {
        const note = await refusal.note(guest.agent);
        if (note) console.error(inEnglish(note));
    };
    if (json) {
        await child.stdin.close();
        const [stdout, stderr, code] = await Promise.all([
            new Response(output).text(),
            new Response(errors).text(),
            child.exit,
        ]);
        const seconds = Math.round(performance.now() - started) / 1000;
        const instructions = (await instructionsOf(guest.machine)) - before;
        console.log(JSON.stringify({ code, stdout, stderr, seconds, instructions, internet: json.record }));
        await printVersions();
        return code;
    }
    if (process.stdin.isTTY) await child.stdin.close();
    else passInput(child.stdin);
    const [, , code] = await Promise.all([
        passOutput(output, process.stdout),
        passOutput(errors, process.stderr),
        child.exit,
    ]);
    await printVersions();
    return code;
}

function passInput(to: WritableStream<Uint8Array<ArrayBuffer>>): void {
    const from = Readable.toWeb(process.stdin) as unknown as ReadableStream<Uint8Array<ArrayBuffer>>;
    // the program may end without reading all of it
    from.pipeTo(to).catch((thrown: unknown) => {
        if (process.env.DRYDOCK_DEBUG) console.error("standard input ended:", thrown);
    });
}

async function passOutput(from: ReadableStream<Uint8Array<ArrayBuffer>>, to: NodeJS.WriteStream): Promise<void> {
    try {
        await from.pipeTo(Writable.toWeb(to) as unknown as WritableStream<Uint8Array<ArrayBuffer>>, {
            preventClose: true,
        });
    } catch (thrown) {
        throw new DrydockError(
            "exec.stream",
            "The output of the command was cut off.",
            "Run it again. If that fails too, rebuild the image with `npm run drydock -- image build --force`.",
            { cause: thrown },
        );
    }
}
