/** What generated code reaches through its calls into TypeScript. */
import type { Mode } from "./state";
import type { Cell } from "./wasm/statements";

/** The computer around the CPU. Sizes are 1, 2 or 4 bytes. */
export interface Bus {
    readPort(port: number, size: number): number;
    writePort(port: number, size: number, value: number): void;
    /** Returns the vector of the interrupt that was requested. */
    acknowledgeInterrupt(): number;
    /** The time stamp counter. */
    timestamp(): bigint;
    /** The guest has run an instruction that this CPU lacks, and gets #UD. `bytes` start with it. */
    onUnknownInstruction(bytes: Uint8Array): void;
}

/** Views of a memory that others may grow. */
export class MemoryViews {
    #bytes = new Uint8Array(0);
    #words = new Uint32Array(0);
    #view = new DataView(new ArrayBuffer(0));

    constructor(private readonly memory: WebAssembly.Memory) {}

    get bytes(): Uint8Array {
        this.#refresh();
        return this.#bytes;
    }

    get words(): Uint32Array {
        this.#refresh();
        return this.#words;
    }

    get view(): DataView {
        this.#refresh();
        return this.#view;
    }

    /** The cell's low four bytes, unsigned. */
    read({ address }: Cell): number {
        return this.words[address >>> 2]!;
    }

    write({ address, size }: Cell, value: number | bigint): void {
        if (size === 8) this.view.setBigUint64(address, BigInt(value), true);
        else this.words[address >>> 2] = Number(value);
    }

    /** An unsigned number of an even count of bytes. */
    readBig(address: number, bytes: number): bigint {
        const { view } = this;
        if (bytes === 8) return view.getBigUint64(address, true);
        if (bytes > 8) return view.getBigUint64(address, true) | (this.readBig(address + 8, bytes - 8) << 64n);
        return BigInt(bytes === 4 ? view.getUint32(address, true) : view.getUint16(address, true));
    }

    writeBig(address: number, bytes: number, value: bigint): void {
        const { view } = this;
        if (bytes >= 8) view.setBigUint64(address, value, true);
        else if (bytes === 4) view.setUint32(address, Number(BigInt.asUintN(32, value)), true);
        else view.setUint16(address, Number(BigInt.asUintN(16, value)), true);
        if (bytes > 8) this.writeBig(address + 8, bytes - 8, value >> 64n);
    }

    #refresh(): void {
        if (this.#bytes.length > 0) return;
        const { buffer } = this.memory;
        [this.#bytes, this.#words, this.#view] = [
            new Uint8Array(buffer),
            new Uint32Array(buffer),
            new DataView(buffer),
        ];
    }
}

export interface Host {
    memory: MemoryViews;
    bus: Bus;
    /** Returns the number of the function that interprets a form. */
    handlerOf(form: number): number;
    /** Returns the address of the profile for a page of linear memory, which from now on holds code of this mode. */
    profileOf(page: number, mode: Mode): number;
    /** Drops the translations of these bytes of linear memory. */
    invalidate(address: number, bytes: number): void;
}
