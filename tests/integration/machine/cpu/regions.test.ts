import fc from "fast-check";
import { afterAll, describe, expect, test } from "vitest";
import { differences, observe, type Case, type Outcome } from "./case";
import { buildHostCpu } from "./host";
import { link, programs, withInput, type Linked } from "./program";
import { SEEDS } from "./random";
import { DENORMAL } from "./single-instruction";
import { EAGER, INTERPRETED, TestMachine } from "./test-machine";

const PROGRAMS = 200 * SEEDS;

const host = buildHostCpu();
afterAll(() => host?.remove());

function definedParts(program: Linked, input: Case, outcome: Outcome): Map<string, bigint> {
    const seen = observe(input, outcome);
    seen.set("rflags", seen.get("rflags")! & ~BigInt(program.undefinedAt(outcome.rip)));
    return seen.set("mxcsr", seen.get("mxcsr")! & ~BigInt(DENORMAL));
}

describe.each([
    { code: "64-bit", long: true },
    { code: "32-bit", long: false },
])("a random program in $code code", ({ long }) => {
    test(
        `has the same outcome interpreted, translated, linked${host ? " and on this computer's CPU" : ""}`,
        { timeout: 0 },
        () => {
            const interpreter = new TestMachine({ tuning: INTERPRETED });
            // the first makes many small regions, and the second few, with loops inside each other
            const translators = [EAGER, { threshold: 2, delay: 40 }].map(tuning => new TestMachine({ tuning }));
            const ends = { completed: 0, faulted: 0 };

            const property = fc.property(programs, fc.noShrink(fc.nat()), (source, seed) => {
                const program = link(source, long);
                const code = `${Buffer.from(program.bytes).toString("hex")} at ${program.start.toString(16)}`;
                // the second input leaves the regions by paths that the first has not taken
                const inputs = [seed, seed + 1].map(one => withInput(program, one));
                const interpreted = inputs.map(input => interpreter.run(input));
                host?.run(inputs).forEach((native, index) => {
                    const [expected, actual] = [native, interpreted[index]!].map(outcome =>
                        definedParts(program, inputs[index]!, outcome),
                    );
                    expect(differences(expected!, actual!), `interpreted: ${code}`).toEqual([]);
                });
                for (const machine of translators) {
                    machine.forgetCode();
                    // the first machine links only the first input's paths, and the second both, with fewer hot ones
                    const linksAt = machine === translators[0] ? 2 : 5;
                    for (const [run, index] of [0, 0, 1, 0, 1, 0, 1].entries()) {
                        if (run === linksAt) machine.link(linksAt === 2 ? 1 : 20);
                        const input = inputs[index]!;
                        const found = differences(
                            observe(input, interpreted[index]!),
                            observe(input, machine.run(input)),
                        );
                        expect(found, `${run < linksAt ? "translated" : "linked"}: ${code}`).toEqual([]);
                    }
                }
                ends[interpreted[0]!.vector === 3 ? "completed" : "faulted"]++;
            });
            fc.assert(property, { seed: 94 + Number(long), numRuns: PROGRAMS, includeErrorInReport: true });

            expect(ends.completed).toBeGreaterThan(0.6 * PROGRAMS);
            expect(ends.faulted).toBeGreaterThan(0.03 * PROGRAMS);
            for (const { cpu } of translators) expect(cpu.interpreted).toBeLessThan(0.5 * cpu.instructions);
            for (const { links } of translators) expect(links).toBeGreaterThan(0.8 * PROGRAMS);
        },
    );
});
