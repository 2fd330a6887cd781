/**
 * Does the work of a BIOS and a boot loader: configures the PCI devices, and loads a kernel by Linux's 64-bit boot protocol
 * (Documentation/arch/x86/boot.rst).
 */
import type { Bytes } from "../../../shared/bytes/bytes";
import type { CpuState } from "../../cpu/cpu";
import type { Bus } from "../../cpu/host";
import { Model } from "../../cpu/system/cpuid";
import { wrongFormat } from "../../errors";

export interface Kernel {
    kernel: Bytes;
    initrd?: Bytes;
    commandLine: string;
}

const [CONFIG_ADDRESS, CONFIG_DATA] = [0xcf8, 0xcfc];
const ISA_BRIDGE = 1 << 3;
/** Registers of a PCI function, and of the PIIX3's ISA bridge. */
const [INTERRUPT_LINE, INTERRUPT_PIN, PIRQ_ROUTES] = [0x3c, 0x3d, 0x60];
const [IDE_CONTROLLER, IDE_TIMING, DECODE_ENABLE] = [0x1e << 3, 0x40, 0x8000];
const PCI_IRQS = [10, 10, 11, 11];
const SLAVE_TRIGGER_PORT = 0x4d1;

export function configurePci(bus: Pick<Bus, "readPort" | "writePort">): void {
    const select = (device: number, register: number): number => {
        bus.writePort(CONFIG_ADDRESS, 4, 0x8000_0000 | (device << 8) | (register & ~3));
        return CONFIG_DATA + (register & 3);
    };
    // only the first channel has a disk
    bus.writePort(select(IDE_CONTROLLER, IDE_TIMING), 4, DECODE_ENABLE);
    PCI_IRQS.forEach((irq, index) => bus.writePort(select(ISA_BRIDGE, PIRQ_ROUTES + index), 1, irq));
    bus.writePort(
        SLAVE_TRIGGER_PORT,
        1,
        PCI_IRQS.reduce((lines, irq) => lines | (1 << (irq - 8)), 0),
    );
    for (let slot = 0; slot < 32; slot++) {
        const pin = bus.readPort(select(slot << 3, INTERRUPT_PIN), 1);
        if (pin >= 1 && pin <= 4) bus.writePort(select(slot << 3, INTERRUPT_LINE), 1, PCI_IRQS[(pin + slot - 2) & 3]!);
    }
}

/** Physical addresses. */
const [GDT, BOOT_PARAMS, COMMAND_LINE, PAGE_TABLES] = [0x6000, 0x7000, 0x8000, 0x1_0000];
const [LOW_MEMORY_END, HIGH_MEMORY] = [0x9_f000, 0x10_0000];

/** Offsets in the kernel's file and in its boot parameters. */
const FIELD = {
    e820Count: 0x1e8,
    setupSectors: 0x1f1,
    headerLength: 0x201,
    magic: 0x202,
    loaderType: 0x210,
    initrd: 0x218,
    initrdBytes: 0x21c,
    commandLine: 0x228,
    loadFlags: 0x236,
    commandLineLimit: 0x238,
    preferredAddress: 0x258,
    initBytes: 0x260,
    e820: 0x2d0,
};
const [HEADER_MAGIC, HAS_64_BIT_ENTRY, ENTRY_64] = [0x5372_6448, 1, 0x200];
const [BOOT_CS, BOOT_DS] = [0x10, 0x18];

const quads = (...values: (number | bigint)[]): Uint8Array =>
    new Uint8Array(BigUint64Array.from(values, BigInt).buffer);
const words = (...values: number[]): Uint8Array => new Uint8Array(Uint32Array.from(values).buffer);

/** `ram` is all zeros. Returns the registers to start with. Throws "image.wrong-format". */
export function loadLinux(ram: Uint8Array, { kernel, initrd = new Uint8Array(0), commandLine }: Kernel): CpuState {
    const header = new DataView(kernel.buffer, kernel.byteOffset, kernel.length);
    const field = (offset: number): number => header.getUint32(offset, true);
    if (
        kernel.length < FIELD.e820 ||
        field(FIELD.magic) !== HEADER_MAGIC ||
        !(field(FIELD.loadFlags) & HAS_64_BIT_ENTRY)
    )
        throw wrongFormat("its kernel is not Linux for x86-64");
    const start = field(FIELD.preferredAddress);
    const initrdAt = (ram.length - initrd.length) & ~0xfff;
    if (start + field(FIELD.initBytes) > initrdAt)
        throw wrongFormat(`its kernel does not fit into ${ram.length >> 20} MB`);
    ram.set(kernel.subarray((kernel[FIELD.setupSectors]! + 1) * 512), start);
    ram.set(initrd, initrdAt);
    ram.set(new TextEncoder().encode(commandLine).subarray(0, field(FIELD.commandLineLimit)), COMMAND_LINE);

    const params = ram.subarray(BOOT_PARAMS);
    params.set(kernel.subarray(FIELD.setupSectors, FIELD.magic + kernel[FIELD.headerLength]!), FIELD.setupSectors);
    params[FIELD.loaderType] = 0xff;
    params.set(words(initrdAt, initrd.length), FIELD.initrd);
    params.set(words(COMMAND_LINE), FIELD.commandLine);
    // two usable ranges, each with a start and a length of 8 bytes, and the type 1
    params[FIELD.e820Count] = 2;
    params.set(words(0, 0, LOW_MEMORY_END, 0, 1, HIGH_MEMORY, 0, ram.length - HIGH_MEMORY, 0, 1), FIELD.e820);

    // the first 4 GB map to themselves, in pages of 2 MB
    const [pml4, pdpt, directories] = [PAGE_TABLES, PAGE_TABLES + 0x1000, PAGE_TABLES + 0x2000];
    ram.set(quads(pdpt + 3), pml4);
    ram.set(quads(...[0, 1, 2, 3].map(index => directories + 0x1000 * index + 3)), pdpt);
    ram.set(quads(...Array.from({ length: 2048 }, (_, index) => index * 2 ** 21 + 0x83)), directories);
    ram.set(quads(0, 0, 0x00af_9b00_0000_ffffn, 0x00cf_9300_0000_ffffn), GDT);

    return {
        // the seventh is RSI
        gprs: quads(0, 0, 0, 0, 0, 0, BOOT_PARAMS),
        rip: quads(start + ENTRY_64),
        selectors: words(BOOT_DS, BOOT_CS, BOOT_DS, BOOT_DS),
        gdtBase: quads(GDT),
        gdtLimit: words(31),
        cr0: quads(0x8000_0031),
        cr3: quads(pml4),
        cr4: quads(0x20),
        efer: quads(0x500),
        xcr0: words(1),
        dr6: words(0xffff_0ff0),
        dr7: words(0x400),
        pat: quads(0x0007_0406_0007_0406n),
        mxcsr: words(0x1f80),
        fpuControl: words(0x37f),
        model: words(Model.V3),
    };
}
