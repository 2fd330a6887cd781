/**
 * v86's devices, as our CPU reaches them. They trust the guest's drivers: a bad address, length or index makes them
 * throw, loop for ever or allocate without limit. Here each port access does a bounded amount of work, and never throws.
 */
import type { V86Cpu, VirtQueue } from "./v86";

/** The guest's RAM. Both return the part of a physical range that exists. */
export interface Ram {
    read(address: number, count: number): Uint8Array;
    /** For bytes that the caller is about to change. */
    write(address: number, count: number): Uint8Array;
}

/** For one notification of a virtio device. The largest ring has 1,024 descriptors, each for a network packet. */
const VIRTIO_LIMIT = { descriptors: 4096, bytes: 4 << 20 };

/** Linux sends 256 bytes in loopback mode to measure the FIFO. */
const UART_INPUT_LIMIT = 256;

/** In the last byte of an entry in the IDE controller's table for DMA. */
const END_OF_TABLE = 0x80;

export class Devices {
    /** What the present port access may still take. Between accesses, v86 only fills buffers with the page's input. */
    #allowance: typeof VIRTIO_LIMIT | undefined;
    #hasWarned = false;

    constructor(
        private readonly pc: V86Cpu,
        ram: Ram,
    ) {
        const { virtio_console, virtio_net, virtio_balloon, uart0 } = pc.devices;
        unplugUnused(pc);
        connectRam(pc, ram);
        for (const device of [virtio_console, virtio_net, virtio_balloon])
            for (const queue of device?.virtio.queues ?? []) this.#limit(queue);
        const receive = uart0.data_received;
        uart0.data_received = byte => {
            if (uart0.input.length < UART_INPUT_LIMIT) receive.call(uart0, byte);
        };
    }

    read(port: number, size: number): number {
        const { io } = this.pc;
        try {
            return size === 1 ? io.port_read8(port) : size === 2 ? io.port_read16(port) : io.port_read32(port);
        } catch (thrown) {
            this.#warn(port, thrown);
            return -1;
        }
    }

    write(port: number, size: number, value: number): void {
        const { io } = this.pc;
        this.#allowance = { ...VIRTIO_LIMIT };
        try {
            if (size === 1) io.port_write8(port, value);
            else if (size === 2) io.port_write16(port, value);
            else io.port_write32(port, value);
        } catch (thrown) {
            this.#warn(port, thrown);
        }
        this.#allowance = undefined;
    }

    #warn(port: number, thrown: unknown): void {
        if (!this.#hasWarned)
            console.warn(`A device ignored the guest's access to port 0x${port.toString(16)}.`, thrown);
        this.#hasWarned = true;
    }

    /** A ring whose replies overwrite its requests never becomes empty, and a device allocates whatever a request names. */
    #limit(queue: VirtQueue): void {
        const read = queue.get_descriptor;
        queue.get_descriptor = (table, index) => {
            const descriptor = read.call(queue, table, index);
            descriptor.len >>>= 0;
            const left = this.#allowance;
            if (left && (--left.descriptors < 0 || (left.bytes -= descriptor.len) < 0))
                throw new RangeError("the virtio queue has too many requests, or too large ones");
            return descriptor;
        };
    }
}

/** v86 always has these. The guest needs none, and the graphics card allocates memory for any resolution. */
function unplugUnused({ devices, io }: V86Cpu): void {
    const unused = [devices.vga, devices.sb16, devices.fdc, devices.dma, devices.parallel0, devices.vmware];
    io.ports.forEach(({ device }, port) => {
        if (unused.includes(device!)) io.ports[port] = io.create_empty_entry();
    });
}

/** As on a real bus, what lies beyond RAM reads as ones and ignores writes. */
function connectRam(pc: V86Cpu, ram: Ram): void {
    const load = (address: number, size: number): number => {
        const bytes = ram.read(address, size);
        let value = 0;
        for (let at = 0; at < size; at++) value |= (bytes[at] ?? 0xff) << (8 * at);
        return value;
    };
    const store = (address: number, size: number, value: number): void => {
        const bytes = ram.write(address, size);
        for (let at = 0; at < bytes.length; at++) bytes[at] = value >> (8 * at);
    };
    // Only the IDE controller reads single bytes, to find its table's end. Such a table cannot cross a 64 KB boundary.
    pc.read8 = address => load(address, 1) | ((address & 0xffff) >= 0xfff8 ? END_OF_TABLE : 0);
    pc.read16 = address => load(address, 2);
    pc.read32s = address => load(address, 4);
    pc.write16 = (address, value) => store(address, 2, value);
    pc.write32 = (address, value) => store(address, 4, value);
    pc.read_blob = ram.read;
    pc.write_blob = (blob, address) => {
        const bytes = ram.write(address, blob.length);
        bytes.set(blob.subarray(0, bytes.length));
    };
    pc.zero_memory = (address, count) => void ram.write(address, count).fill(0);
    pc.jit_dirty_cache = (start, end) => void ram.write(start, end - start);
}
