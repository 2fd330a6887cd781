/** Port I/O. It is interpreted, because a device may write to code or request an interrupt. */
import type { Host } from "../host";
import type { Definition, Instruction } from "../instruction";
import { Gpr } from "../state";
import { hostFunction } from "../wasm/linker";
import { I32, type Value } from "../wasm/value";
import { withSizes } from "./families";
import { requireIoPrivilege } from "./flag-control";
import { destination, source, stringInstruction } from "./strings";

const readPort = hostFunction([I32, I32], I32, (host: Host, port: number, size: number) =>
    host.bus.readPort(port, size),
);

const writePort = hostFunction([I32, I32, I32], undefined, (host: Host, port: number, size: number, value: number) =>
    host.bus.writePort(port, size, value),
);

const size = (x: Instruction): number => Math.min(x.size, 4);
const dx = (x: Instruction): Value => x.gpr(Gpr.Dx, 2);

function input(x: Instruction, port: Value): void {
    requireIoPrivilege(x);
    x.gpr(Gpr.Ax, size(x)).set(readPort(port, size(x)));
}

function output(x: Instruction, port: Value): void {
    requireIoPrivilege(x);
    writePort(port, size(x), x.gpr(Gpr.Ax, size(x)));
}

export const inputOutput: Definition[] = [
    ...withSizes("in", "E4 ib interpreted", x => input(x, x.immediate(1))),
    ...withSizes("in", "EC interpreted", x => input(x, dx(x))),
    ...withSizes("out", "E6 ib interpreted", x => output(x, x.immediate(1))),
    ...withSizes("out", "EE interpreted", x => output(x, dx(x))),
    ...stringInstruction("ins", "6C interpreted", {
        pointers: [Gpr.Di],
        size,
        element(x) {
            requireIoPrivilege(x);
            destination(x, "write", size(x)).set(readPort(dx(x), size(x)));
        },
    }),
    ...stringInstruction("outs", "6E interpreted", {
        pointers: [Gpr.Si],
        size,
        element(x) {
            requireIoPrivilege(x);
            writePort(dx(x), size(x), source(x, size(x)));
        },
    }),
];
