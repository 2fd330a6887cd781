/**
 * What the guest's kernel does to packets between containers, read from its tools' output.
 *
 * Packets between containers of a network pass the machine's own firewall, where the chain DOCKER-USER is the engine's
 * place for other people's rules. Delay and loss are queues (netem) on the machine's end of a container's cable, so
 * they apply to what the container receives; a filter chooses the sender.
 */

/**
 * A shell script that prints it, in parts with a heading each, as `tail` gives them to files. Its arguments are the
 * containers' processes. Each program that starts takes the emulator some hundredths of a second, so there are few.
 */
export const READ = `echo '==> rules <=='; iptables -S
echo '==> queues <=='; queues=$(tc -j qdisc show); echo "$queues"
case $queues in *'"prio"'*)
    for cable in $(tc qdisc show | sed -n 's/^qdisc prio .* dev \\([^ ]*\\) root.*/\\1/p'); do
        echo "==> filters $cable <=="; tc -j filter show dev "$cable"
    done
esac
for process; do set -- "$@" "/proc/$process"/root/sys/class/net/*/iflink "/proc/$process/net/route"; shift; done
tail -vn +1 /sys/class/net/veth*/ifindex "$@" 2>/dev/null
true`;

/** A rule that drops packets by their addresses; undefined stands for any address. */
export interface Drop {
    from: string | undefined;
    to: string | undefined;
    /** As `iptables -D` takes it: "DOCKER-USER -s 172.18.0.2/32 -j DROP". */
    rule: string;
}

export interface Queue {
    /** The machine's end of the receiver's cable. */
    cable: string;
    /** The sender's address; undefined if the queue is for all senders. */
    from: string | undefined;
    /** Milliseconds. */
    delay: number;
    /** 0 to 1. */
    loss: number;
}

export interface KernelFaults {
    drops: Drop[];
    queues: Queue[];
    /** The machine's end of the cable at which the container's process `pid` has `address`. */
    cableOf(pid: number, address: string): string | undefined;
}

interface Qdisc {
    kind: string;
    dev: string;
    parent?: string;
    root?: boolean;
    options?: { delay?: { delay: number }; "loss-random"?: { loss: number } };
}

interface Filter {
    options?: { flowid?: string; match?: { value: string; mask: string; off: number } };
}

/** Reads what `READ` prints. A tool that has nothing to say prints nothing. */
export function parseKernelFaults(output: string): KernelFaults {
    const parts = new Map<string, string>();
    for (const part of output.split(/^==> /m).slice(1)) {
        const [name, text] = part.split(" <==\n", 2);
        parts.set(name!, text?.trim() ?? "");
    }
    const json = <T>(name: string): T[] => {
        const text = parts.get(name);
        return text ? (JSON.parse(text) as T[]) : [];
    };
    // Only the machine's ends have unique numbers: in each container, the engine counts from the start.
    const cables = new Map(
        [...parts].flatMap(([name, text]) => {
            const cable = /^\/sys\/class\/net\/(.*)\/ifindex$/.exec(name)?.[1];
            return cable === undefined ? [] : [[Number(text), cable] as const];
        }),
    );
    const queues = json<Qdisc>("queues")
        .filter(({ kind }) => kind === "netem")
        .flatMap(({ dev: cable, parent, root, options }): Queue[] => {
            const fault = {
                cable,
                delay: Math.round((options?.delay?.delay ?? 0) * 1000),
                loss: options?.["loss-random"]?.loss ?? 0,
            };
            if (root) return [{ ...fault, from: undefined }];
            return json<Filter>(`filters ${cable}`).flatMap(({ options: filter }) =>
                filter?.flowid === parent && filter?.match?.off === SENDER
                    ? [{ ...fault, from: addressOf(filter.match.value) }]
                    : [],
            );
        });
    return {
        drops: parseRules(parts.get("rules") ?? ""),
        queues,
        cableOf(pid, address) {
            const device = deviceOf(parts.get(`/proc/${pid}/net/route`) ?? "", address);
            if (device === undefined) return undefined;
            return cables.get(Number(parts.get(`/proc/${pid}/root/sys/class/net/${device}/iflink`)));
        },
    };
}

/** The device whose subnet has this address, from /proc/net/route: numbers in hex, the last byte first. */
function deviceOf(routes: string, address: string): string | undefined {
    const number = address.split(".").reduce((sum, byte, index) => sum + Number(byte) * 256 ** index, 0);
    for (const line of routes.split("\n").slice(1)) {
        const [device, destination, , , , , , mask] = line.split(/\s+/);
        const bits = parseInt(mask ?? "0", 16);
        if (bits !== 0 && (number & bits) >>> 0 === parseInt(destination!, 16)) return device;
    }
    return undefined;
}

/** Where an IP header has the sender's address, bytes. */
const SENDER = 12;

const addressOf = (hex: string): string =>
    hex
        .padStart(8, "0")
        .match(/../g)!
        .map(byte => parseInt(byte, 16))
        .join(".");

/**
 * Rules that drop or refuse everything between two addresses; a rule that says more, such as a port, cuts no link. In
 * FORWARD only those before the engine's own count, as its rules accept the rest.
 */
function parseRules(text: string): Drop[] {
    const drops: Drop[] = [];
    let passed = false;
    for (const line of text.split("\n")) {
        const [, rule, chain, from, to, target] =
            /^-A ((DOCKER-USER|FORWARD)(?: -s ([\d.]+)\/32)?(?: -d ([\d.]+)\/32)?.* -j (\S+).*)$/.exec(line) ?? [];
        if (rule === undefined) continue;
        const isDrop = /^\S+(?: -[sd] [\d.]+\/32)+ -j (?:DROP|REJECT(?: --reject-with \S+)?)$/.test(rule);
        if (chain === "FORWARD" && !isDrop && target !== "DOCKER-USER") passed = true;
        if (isDrop && !(chain === "FORWARD" && passed)) drops.push({ from, to, rule });
    }
    return drops;
}
