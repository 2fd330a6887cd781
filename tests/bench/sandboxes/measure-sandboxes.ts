/** `bench --sandboxes`: the engine, the gateway and the students all run on this computer. */
import { setUp } from "../../../src/cli/set-up";
import { newId } from "../../../src/machine/remote/gateway-machine";
import { usage } from "../../../src/shared/node/usage";
import { startEngine, type Engine } from "../../sandboxes/docker-engine";
import { startCli } from "../../sandboxes/server";
import { bar, type Bar } from "../bars";
import { buildTimes, promptTime, wordCountTime } from "./in-browser";
import { measureRoom } from "./room";
import { withBuilder } from "../../../src/cli/build/builder";

type Server = Awaited<ReturnType<typeof startCli>>;

async function withServer<T>(engine: Engine, pool: number, use: (link: string, server: Server) => Promise<T>) {
    const group = `bench-${newId().slice(0, 8)}`;
    const argv = `serve --port 0 --sandboxes docker --sandbox-pool ${pool} --sandbox-group ${group}`;
    const server = await startCli(argv.split(" "), { DOCKER_HOST: engine.host, DRYDOCK_SANDBOX_SECRET: newId() });
    try {
        return await use(server.printed.sandboxUrl!, server);
    } finally {
        await server.stop();
        const left = (await engine.docker("ps", "-q", "-f", `name=${group}`)).match(/\w+/g);
        if (left) await engine.docker("stop", ...left);
    }
}

const parts: Record<string, { packs: string[]; measure(engine: Engine): Promise<Bar[]> }> = {
    prompts: {
        packs: [],
        measure: async engine => [
            bar("warmPrompt", await withServer(engine, 2, promptTime)),
            bar("coldPrompt", await withServer(engine, 0, promptTime)),
        ],
    },
    builds: {
        packs: ["node", "npm"],
        measure: engine =>
            withServer(engine, 0, async (link, { url }) => {
                const [server, tab] = [await buildTimes("sandbox", link), await buildTimes("tab", url)];
                return [
                    bar("flaskOnServer", (100 * server.flask) / tab.flask),
                    bar("expressOnServer", (100 * server.express) / tab.express),
                ];
            }),
    },
    spark: {
        packs: ["spark", "hdfs"],
        measure: async engine => [bar("wordCount", await withServer(engine, 0, wordCountTime))],
    },
    room: { packs: [], measure: engine => withServer(engine, 0, (link, { pid }) => measureRoom(link, pid, engine)) },
};

/** `option`: names of parts, or "all". Throws a usage error for an unknown one. */
export async function measureSandboxes(option: string): Promise<Bar[]> {
    const known = Object.keys(parts);
    const names = option === "all" ? known : option.split(",");
    if (names.some(name => !known.includes(name))) throw usage("bench", `--sandboxes takes ${known.join(", ")} or all`);
    await setUp({ page: true, browser: true });
    const packs = names.flatMap(name => parts[name]!.packs);
    // only the tab needs a compressed base
    await withBuilder((builder, building) => builder.image({ packs, anyBase: !names.includes("builds") }, building));
    const engine = await startEngine();
    try {
        const bars: Bar[] = [];
        for (const name of names) bars.push(...(await parts[name]!.measure(engine)));
        return bars;
    } finally {
        await engine.stop();
    }
}
