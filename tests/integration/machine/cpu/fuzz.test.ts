import { expect, test, vi } from "vitest";
import type { Activity, CpuState, Tuning } from "../../../../src/machine/cpu/cpu";
import { OWNED_AREAS } from "../../../../src/machine/cpu/layout";
import { PAGE } from "./case";
import { GUEST_RAM_BYTES, hostileGuest, type Guest, type Start } from "./hostile-guest";
import { Random, SEEDS } from "./random";
import { AT, EAGER, INTERPRETED, numberOf, TestMachine } from "./test-machine";

/** How long to go on, instead of the short sample; and the seed to begin with, which a failure names. */
const MINUTES = Number(process.env.DRYDOCK_FUZZ_MINUTES ?? 0);
const FIRST_SEED = Number(process.env.DRYDOCK_FUZZ_SEED ?? 0);
const GUESTS = 150 * SEEDS;

const RAM = { start: 1 << 20, bytes: GUEST_RAM_BYTES };
/** Instructions, after which a start counts as an endless loop. */
const LIMIT = 2000;
const ACCESSED_AND_DIRTY = 0x60;

interface End {
    activity: Activity;
    state: CpuState;
    ram: Buffer;
    ports: number[];
}

class FuzzedMachine {
    readonly machine: TestMachine;
    #ports: number[] = [];

    /** `filler` differs between machines, so a guest that reads beyond its RAM makes them disagree. */
    constructor(
        tuning: Tuning,
        private readonly filler: number,
    ) {
        this.machine = new TestMachine({
            tuning,
            ram: RAM,
            bus: {
                readPort: (port, size) => this.#ports.push(port, size),
                writePort: (port, size, value) => {
                    this.#ports.push(port, size, value);
                    this.machine.cpu.requestInterrupt(value % 2 === 0);
                },
                acknowledgeInterrupt: () => {
                    this.machine.cpu.requestInterrupt(false);
                    return 32;
                },
            },
        });
        for (const area of this.#foreignAreas()) area.fill(filler);
    }

    get hasStayedInside(): boolean {
        return this.#foreignAreas().every(
            area => area[0] === this.filler && area.subarray(1).equals(area.subarray(0, -1)),
        );
    }

    /** Keeps the translations of the bytes that are already there. */
    load({ ram: image }: Guest): void {
        const { ram, cpu } = this.machine;
        for (let line = 0; line < ram.length; line += 512) {
            if (ram.compare(image, line, line + 512, line, line + 512) === 0) continue;
            for (let at = line; at < line + 512; at++) if (ram[at] !== image[at]) cpu.invalidate(at, 1);
        }
        ram.set(image);
    }

    run({ registers, overrides, isInterrupted }: Start, limit: number): End {
        const { cpu, ram } = this.machine;
        this.#ports = [];
        this.machine.start(registers, overrides);
        cpu.requestInterrupt(isInterrupted);
        const last = cpu.instructions + limit;
        // counting calls too, in case one makes no progress
        for (let calls = 0; cpu.activity === "running" && cpu.instructions < last && calls < limit; calls++)
            cpu.run(LIMIT);
        return { activity: cpu.activity, state: cpu.save(), ram, ports: this.#ports };
    }

    #foreignAreas(): Buffer[] {
        const all = Buffer.from(this.machine.memory.buffer);
        const owned = [...OWNED_AREAS, { start: RAM.start, end: RAM.start + RAM.bytes }].sort(
            (a, b) => a.start - b.start,
        );
        return [0, ...owned.map(area => area.end)]
            .map((start, index) => all.subarray(start, owned[index]?.start))
            .filter(area => area.length > 0);
    }
}

function firstDifference(name: string, expected: Uint8Array, actual: Uint8Array): string[] {
    if (Buffer.compare(expected, actual) === 0) return [];
    const at = actual.findIndex((byte, index) => byte !== expected[index]) & -8;
    const word = (bytes: Uint8Array): string => numberOf(bytes.subarray(at)).toString(16);
    return [`${name}[${at.toString(16)}]: ${word(actual)}, not ${word(expected)}`];
}

const differences = (expected: End, actual: End): string[] => [
    ...(actual.activity === expected.activity ? [] : [`${actual.activity}, not ${expected.activity}`]),
    ...(actual.ports.join() === expected.ports.join() ? [] : ["the accesses to ports differ"]),
    ...Object.entries(expected.state).flatMap(([name, bytes]) => firstDifference(name, bytes, actual.state[name]!)),
    ...firstDifference("RAM", expected.ram, actual.ram),
];

/** After such a change, a TLB may or may not hold the old entry. */
function hasChangedPaging(guest: Guest, { state, ram }: End): boolean {
    if (numberOf(state.cr3) !== BigInt(AT.pml4)) return true;
    for (let at = AT.pml4; at < AT.kernelDirectory + PAGE; at += 4)
        if ((ram.readInt32LE(at) ^ guest.ram.readInt32LE(at)) & ~(at % 8 === 0 ? ACCESSED_AND_DIRTY : 0)) return true;
    return false;
}

function cpuSeconds(): number {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1e6;
}

test(
    "a guest of random bytes stays inside its RAM, and runs alike interpreted, translated and linked",
    { timeout: 0 },
    async ({ annotate, onTestFinished }) => {
        // RDRAND
        const entropy = vi.spyOn(crypto, "getRandomValues").mockImplementation(array => array);
        onTestFinished(() => entropy.mockRestore());
        const [interpreter, translator] = [new FuzzedMachine(INTERPRETED, 0xa5), new FuzzedMachine(EAGER, 0x66)];
        const tables = Buffer.from(interpreter.machine.ram);
        const counts = { guests: 0, starts: 0, compared: 0 };

        function check(guest: Guest): string[] {
            interpreter.load(guest);
            let isComparable = !guest.hasWildTables;
            const ends = guest.starts.map(start => {
                const end = interpreter.run(start, LIMIT);
                isComparable &&= end.activity !== "running" && !hasChangedPaging(guest, end);
                return isComparable ? { ...end, ram: Buffer.from(end.ram) } : undefined;
            });
            counts.starts += ends.length;
            counts.compared += ends.filter(Boolean).length;
            translator.machine.forgetCode();
            for (let pass = 0; pass < 5; pass++) {
                if (pass === 3) translator.machine.link(counts.guests % 3 === 0 ? Infinity : 1);
                translator.load(guest);
                for (const [index, expected] of ends.entries()) {
                    // translated code counts its instructions only roughly
                    const actual = translator.run(guest.starts[index]!, expected ? 200 * LIMIT : LIMIT);
                    const found = expected ? differences(expected, actual) : [];
                    if (found.length > 0) return [`start ${index} of pass ${pass}: ${found.join("; ")}`];
                }
            }
            return [];
        }

        const failures: string[] = [];
        const [began, deadline] = [cpuSeconds(), performance.now() + 60_000 * MINUTES];
        while (failures.length < 20 && (MINUTES ? performance.now() < deadline : counts.guests < GUESTS)) {
            const first = FIRST_SEED + counts.guests;
            for (let seed = first; seed < first + 50; seed++, counts.guests++) {
                const guest = hostileGuest(new Random(Math.imul(seed, 0x2c1b3c6d)), tables);
                expect(
                    () => failures.push(...check(guest).map(text => `seed ${seed}, ${text}`)),
                    `seed ${seed}`,
                ).not.toThrow();
            }
            expect([interpreter.hasStayedInside, translator.hasStayedInside], `50 seeds from ${first}`).toEqual([
                true,
                true,
            ]);
            // lets Vitest's worker answer its parent
            await new Promise(resolve => setImmediate(resolve));
        }
        const { instructions, interpreted } = translator.machine.cpu;
        await annotate(
            JSON.stringify({ ...counts, instructions, interpreted, cpuSeconds: Math.round(cpuSeconds() - began) }),
        );
        expect(failures).toEqual([]);
        expect(counts.compared).toBeGreaterThan(0.4 * counts.starts);
        // the others run too little, or keep overwriting their code
        expect(translator.machine.links).toBeGreaterThan(0.4 * counts.guests);
        expect(instructions - interpreted).toBeGreaterThan(counts.starts);
    },
);
