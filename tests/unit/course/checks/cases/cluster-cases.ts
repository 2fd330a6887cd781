/** Clusters and links as the kinds `history` and `link` see them, right and wrong. */
import type { FakeContainer, World } from "../fakes";

type Case = [what: string, fields: object, world: World, code: string | undefined];

const verdicts = (
    found: Record<string, [answer: string, ...findings: { key: string; operations?: string[]; text: string }[]]> = {},
) =>
    ["stale", "lost", "linearizable", "converged"].map(question => {
        const [answer, ...findings] = found[question] ?? ["fine"];
        return { question, answer, findings };
    });
export const old = { key: "price", text: 'c read "10", although a had confirmed "12" 538.3 ms before.' };

const put = { node: "a", kind: "put", key: "price", outcome: "done", answered: ["a", "b"] };
const refused = { node: "c", kind: "put", key: "price", outcome: "refused" };

/** A node whose labctl prints these. Its `check` ends with 1 when it has found something, as the real one does. */
export function cluster({
    found = {},
    silent = [],
    events = [],
    moved = [0],
}: {
    found?: Parameters<typeof verdicts>[0];
    silent?: string[];
    events?: object[];
    moved?: number[];
}): World {
    const printed: Record<string, object> = {
        check: { operations: 3, fine: false, verdicts: verdicts(found), silent, cut: [] },
        history: { events, silent },
        status: { nodes: moved.map(count => ({ moved: { in: count, out: 0 } })), silent },
    };
    return {
        containers: [{ name: "a", image: "labstore:1", pid: 10 }],
        exec: argv =>
            argv.join(" ").startsWith("nsenter --target 10 --mount --net labctl ")
                ? { stdout: JSON.stringify(printed[argv.at(-2)!]), code: found.stale ? 1 : 0 }
                : { code: 9 },
    };
}

export const historyCases: Case[] = [
    ["no stale read", { stale: false }, cluster({}), undefined],
    ["a stale read", { stale: false }, cluster({ found: { stale: ["broken", old] } }), "history.stale"],
    ["a stale read that is wanted", { stale: true }, cluster({ found: { stale: ["broken", old] } }), undefined],
    ["a stale read that is missing", { stale: true }, cluster({}), "history.not-stale"],
    [
        "a stale read of another key",
        { key: "stock", stale: false },
        cluster({ found: { stale: ["broken", old] } }),
        undefined,
    ],
    ["a lost write", { lost: false }, cluster({ found: { lost: ["broken", old] } }), "history.lost"],
    ["no lost write", { lost: true }, cluster({}), "history.not-lost"],
    [
        "not linearizable",
        { linearizable: true },
        cluster({ found: { linearizable: ["broken", old] } }),
        "history.not-linearizable",
    ],
    ["linearizable", { linearizable: false }, cluster({}), "history.linearizable"],
    ["other copies", { converged: true }, cluster({ found: { converged: ["broken", old] } }), "history.not-converged"],
    ["equal copies", { converged: false }, cluster({}), "history.converged"],
    ["a silent node", { lost: false }, cluster({ found: { lost: ["unknown"] }, silent: ["c"] }), "history.unknown"],
    ["enough moved", { moved: { least: 25, most: 30 } }, cluster({ moved: [20, 5] }), undefined],
    ["too few moved", { moved: { least: 25 } }, cluster({ moved: [20, 4] }), "history.moved"],
    ["too many moved", { moved: { most: 25 } }, cluster({ moved: [20, 6] }), "history.moved"],
    [
        "a refused write",
        { holds: [{ kind: "put", node: "c", outcome: "refused" }] },
        cluster({ events: [put, refused] }),
        undefined,
    ],
    [
        "no refused write",
        { holds: [{ kind: "put", outcome: "refused" }] },
        cluster({ events: [put] }),
        "history.missing",
    ],
    ["a write without c", { holds: [{ kind: "put", missing: "c" }] }, cluster({ events: [put] }), undefined],
    ["a write with b", { holds: [{ kind: "put", missing: "b" }] }, cluster({ events: [put] }), "history.missing"],
    [
        "no refused write, in the lesson's words",
        { holds: [{ kind: "put" }, { kind: "put", outcome: "refused", why: "Cut the network, then write." }] },
        cluster({ events: [put] }),
        "history.missing",
    ],
    [
        "one of two",
        { holds: [{ kind: "put", outcome: "done", count: 2 }] },
        cluster({ events: [put] }),
        "history.missing",
    ],
    [
        "a refused append, which has only read",
        { holds: [{ kind: "append", outcome: "refused" }] },
        cluster({ events: [{ ...refused, kind: "get" }] }),
        undefined,
    ],
    [
        "a read is no append",
        { key: "price", holds: [{ kind: "append", node: "a" }] },
        cluster({ events: [{ ...put, kind: "get" }] }),
        "history.missing",
    ],
    ["another key", { key: "stock", holds: [{ kind: "put" }] }, cluster({ events: [put] }), "history.missing"],
    ["no container", { stale: false }, {}, "history.no-container"],
    ["a dead node", { in: "a", stale: false }, { containers: [{ name: "a", state: "exited" }] }, "history.not-running"],
    [
        "no labctl",
        { stale: false },
        { ...cluster({}), exec: () => ({ stderr: "no such program", code: 127 }) },
        "history.no-answer",
    ],
];

const address = (last: number) => ({ net: { address: `172.18.0.${last}`, mac: "", aliases: [] } });
const two: FakeContainer[] = [
    { name: "a", pid: 10, networks: address(2) as never },
    { name: "b", pid: 11, networks: address(3) as never },
];
const kernel =
    (rules: string, queues = ""): World["exec"] =>
    () => ({
        stdout: `==> rules <==\n${rules}\n==> queues <==\n${queues}\n==> /sys/class/net/veth9/ifindex <==\n7\n==> /proc/11/root/sys/class/net/eth0/iflink <==\n7\n==> /proc/11/net/route <==\nIface\tDestination\tGateway\tFlags\tRefCnt\tUse\tMetric\tMask\neth0\t000012AC\t00000000\t0001\t0\t0\t0\t0000FFFF\n`,
    });
const dropped = "-A DOCKER-USER -s 172.18.0.2/32 -d 172.18.0.3/32 -j DROP";
const late = '[{"kind":"netem","dev":"veth9","handle":"1:","root":true,"options":{"delay":{"delay":0.5}}}]';

const linkStates: [what: string, state: string, world: World, code: string | undefined][] = [
    ["an open link", "open", { containers: two, exec: kernel("") }, undefined],
    ["an open link", "cut", { containers: two, exec: kernel("") }, "link.open"],
    ["an open link", "slow", { containers: two, exec: kernel("") }, "link.fast"],
    ["a link cut one way", "cut", { containers: two, exec: kernel(dropped) }, undefined],
    ["a link cut one way", "open", { containers: two, exec: kernel(dropped) }, "link.cut"],
    ["no common network", "cut", { containers: [two[0]!, { ...two[1]!, networks: {} }], exec: kernel("") }, undefined],
    ["a slow link", "slow", { containers: two, exec: kernel("", late) }, undefined],
    ["a slow link", "open", { containers: two, exec: kernel("", late) }, "link.slow"],
    ["one container", "open", { containers: [two[0]!], exec: kernel("") }, "link.no-container"],
    [
        "a dead one",
        "open",
        { containers: [two[0]!, { name: "b", state: "exited" }], exec: kernel("") },
        "link.not-running",
    ],
];
export const linkCases = linkStates.map(([what, state, world, code]): Case => [
    `${what}, wanted ${state}`,
    { between: ["a", "b"], state },
    world,
    code,
]);
