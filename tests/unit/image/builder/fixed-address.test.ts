import { expect, test } from "vitest";
import { fixAddress } from "../../../../src/image/builder/formats/fixed-address";

const [SECTION_AT, TEXT_AT] = [52, 0x100];
/** mov (%esp), %ecx; ret */
const THUNK = "8b0c24c3";

/** A position-independent program with one section, in which the thunk comes first. */
function program(code: string): Buffer {
    const file = Buffer.concat([Buffer.alloc(TEXT_AT), Buffer.from(THUNK + code, "hex")]);
    file.write("\x7fELF");
    file.set([3, 0, 3], 16);
    file[32] = SECTION_AT;
    file[48] = 1;
    [0, 1, 6, TEXT_AT, TEXT_AT, file.length - TEXT_AT].forEach((value, field) =>
        file.writeUInt32LE(value, SECTION_AT + 4 * field),
    );
    return file;
}

test.each([
    ["before the address of a global", "e8f7ffffff", "8d8110000000", "b909810408"],
    ["before the lookup of the goroutine", "e8f7ffffff", "c7c1fcffffff", "b909810408"],
    ["before gcc's addition", "e8f7ffffff", "81c110000000", "b909810408"],
    ["before the use of another register", "e8f7ffffff", "8d8310000000", "e8f7ffffff"],
    ["of another function", "e8f8ffffff", "8d8110000000", "e8f8ffffff"],
    ["out of the section", "e800000080", "8d8110000000", "e800000080"],
])("a call %s", (_, call, next, expected) => {
    const file = program(call + next);
    fixAddress(file);
    expect(file.toString("hex", TEXT_AT)).toBe(THUNK + expected + next);
});

test("refuses a script, and a program that has a fixed address", () => {
    const file = program("");
    fixAddress(file);
    for (const unfit of [file, Buffer.from("#!/bin/sh\n")])
        expect(() => fixAddress(unfit)).toThrow("no position-independent program");
});
