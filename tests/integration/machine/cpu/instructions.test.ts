import { afterAll, describe, expect, test } from "vitest";
import { DEFINITIONS } from "../../../../src/machine/cpu/instructions/all";
import { differences, observe } from "./case";
import { buildHostCpu } from "./host";
import { Random, SEEDS } from "./random";
import { definedParts, instructionCase, runsOnHost } from "./single-instruction";
import { AllWays } from "./test-machine";

const CASES_PER_DEFINITION = 3 * SEEDS;
/** Set it to run only the mnemonics that match. */
const ONLY = new RegExp(process.env.DRYDOCK_MNEMONICS ?? "");

const host = buildHostCpu();
afterAll(() => host?.remove());

describe.each([
    { code: "64-bit", long: true },
    { code: "32-bit", long: false },
])("every instruction in $code code", ({ long }) => {
    test(
        `has the same outcome interpreted, translated, linked${host ? " and on this computer's CPU" : ""}`,
        { timeout: 0 },
        () => {
            const ours = new AllWays();
            const failures: string[] = [];
            let completed = 0;
            const definitions = DEFINITIONS.filter(
                ({ mnemonic, encoding }) =>
                    ONLY.test(mnemonic) && !encoding.traits.has(long ? "i64" : "o64") && mnemonic !== "rdrand",
            );
            for (let first = 0; first < definitions.length; first += 50) {
                const cases = definitions.slice(first, first + 50).flatMap(definition =>
                    Array.from({ length: CASES_PER_DEFINITION }, (_, index) => {
                        const seed = (DEFINITIONS.indexOf(definition) << 20) + 2 * index + Number(long);
                        return instructionCase(new Random(Math.imul(seed, 0x2c1b3c6d)), definition, long);
                    }),
                );
                const forHost = cases.filter(
                    ({ definition }) =>
                        runsOnHost(definition) && (!definition.mnemonic.startsWith("sha") || host?.has("sha_ni")),
                );
                const expected = new Map(host?.run(forHost).map((outcome, index) => [forHost[index]!, outcome]));
                for (const one of cases) {
                    const { interpreted, translated } = ours.run(one);
                    const reference = observe(one, interpreted);
                    const native = expected.get(one);
                    const found = [
                        ...(native ? differences(...definedParts(one, native, interpreted)) : []),
                        ...translated
                            .flatMap(outcome => differences(reference, observe(one, outcome)))
                            .map(text => `translated ${text}`),
                    ];
                    if (interpreted.vector === 3) completed++;
                    const code = Buffer.from(one.assembled.bytes).toString("hex");
                    if (found.length > 0)
                        failures.push(`${one.definition.mnemonic} (${code}): ${found.slice(0, 4).join("; ")}`);
                }
            }
            expect(failures).toEqual([]);
            // most cases reach the INT3 after their instruction, and most of those as translated code
            expect(completed).toBeGreaterThan(0.6 * definitions.length * CASES_PER_DEFINITION);
            expect(ours.wholly.translated).toBeGreaterThan(0.4 * completed);
            expect(ours.wholly.linked).toBeGreaterThan(0.4 * completed);
        },
    );
});
