import { expect, test } from "vitest";
import { isPicPort, Pic } from "../../../../../src/machine/emulator/pc/pic";

const [MASTER, SLAVE] = [0x20, 0xa0];

/** As Linux initialises it: line n has the vector 0x30 + n. */
function open({ autoEoi = false } = {}) {
    const pin = { isHigh: false };
    const pic = new Pic(isHigh => (pin.isHigh = isHigh));
    for (const [port, vector, cascade] of [
        [MASTER, 0x30, 4],
        [SLAVE, 0x38, 2],
    ] as const) {
        pic.write(port, 0x11);
        for (const word of [vector, cascade, autoEoi ? 3 : 1]) pic.write(port + 1, word);
    }
    const pulse = (line: number): void => {
        pic.setLine(line, true);
        pic.setLine(line, false);
    };
    const end = (line: number): void => {
        if (line >= 8) pic.write(SLAVE, 0x60 + (line & 7));
        pic.write(MASTER, 0x60 + (line >= 8 ? 2 : line));
    };
    return { pic, pin, pulse, end };
}

test("has six ports", () => {
    const ports = Array.from({ length: 65_536 }, (_, port) => port).filter(isPicPort);
    expect(ports).toEqual([0x20, 0x21, 0xa0, 0xa1, 0x4d0, 0x4d1]);
});

test("delivers by priority, with the slave's lines in the place of line 2", () => {
    const { pic, pin, pulse, end } = open();
    for (const line of [4, 14, 0, 10]) pulse(line);
    for (const line of [0, 10, 14, 4]) {
        expect(pin.isHigh).toBe(true);
        expect(pic.acknowledge()).toBe(0x30 + line);
        expect(pin.isHigh).toBe(false);
        end(line);
    }
    expect(pin.isHigh).toBe(false);
});

test("a higher priority interrupts a handler, and an unspecific EOI ends the inner one", () => {
    const { pic, pin, pulse } = open();
    pulse(4);
    pic.acknowledge();
    pulse(0);
    expect(pin.isHigh).toBe(true);
    pic.acknowledge();
    pic.write(MASTER, 0x0b);
    expect(pic.read(MASTER)).toBe(0b1_0001);
    pic.write(MASTER, 0x20);
    expect(pic.read(MASTER)).toBe(0b1_0000);
});

test("a masked request waits", () => {
    const { pic, pin, pulse } = open();
    pic.write(MASTER + 1, 0x10);
    pulse(4);
    expect([pin.isHigh, pic.read(MASTER), pic.read(MASTER + 1)]).toEqual([false, 0x10, 0x10]);
    pic.write(MASTER + 1, 0);
    expect(pin.isHigh).toBe(true);
});

test.each([
    ["edge", 0, false],
    ["level", 1 << 2, true],
])("a line that stays high and is triggered by its %s", (_, trigger, repeats) => {
    const { pic, pin, end } = open();
    pic.write(0x4d1, trigger);
    pic.setLine(10, true);
    pic.acknowledge();
    end(10);
    pic.setLine(10, true);
    expect(pin.isHigh).toBe(repeats);
    pic.setLine(10, false);
    expect(pin.isHigh).toBe(false);
});

test("automatic EOI leaves nothing in service, and without a request the vector is the spurious one", () => {
    const { pic, pulse } = open({ autoEoi: true });
    pulse(0);
    pulse(1);
    expect([pic.acknowledge(), pic.acknowledge(), pic.acknowledge()]).toEqual([0x30, 0x31, 0x37]);
});

test("a restored state raises the pin for its pending request", () => {
    const { pic, pulse } = open();
    pulse(14);
    const saved = pic.save();
    pic.acknowledge();
    let isHigh = false;
    const restored = new Pic(level => (isHigh = level));
    restored.restore(saved);
    expect([isHigh, restored.acknowledge()]).toEqual([true, 0x3e]);
});
