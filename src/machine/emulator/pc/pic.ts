/** The PC's two 8259A interrupt controllers, as far as Linux uses them. v86 has its own, but only its own CPU can reach those. */

/** All are bytes, with a bit for each line where that makes sense. The names are a stored format. */
export interface Controller {
    /** The lines that are high. */
    levels: number;
    requested: number;
    inService: number;
    masked: number;
    levelTriggered: number;
    firstVector: number;
    /** How many initialisation words are still to come. */
    expected: number;
    autoEoi: number;
    readsInService: number;
}

export type PicState = [master: Controller, slave: Controller];

const CASCADE = 2;
const SPURIOUS = 7;
const [ICW1, OCW3, READ_REGISTER, END_OF_INTERRUPT, SPECIFIC, AUTO_EOI] = [0x10, 0x08, 0x02, 0x20, 0x40, 0x02];
const TRIGGER_PORT = 0x4d0;

const lowestBit = (bits: number): number => bits & -bits;

/** The bit of the request that may interrupt now, or zero. */
function winner({ requested, masked, inService }: Controller): number {
    const request = lowestBit(requested & ~masked);
    return inService === 0 || request < lowestBit(inService) ? request : 0;
}

const initial = (): Controller => ({
    levels: 0,
    requested: 0,
    inService: 0,
    masked: 0xff,
    levelTriggered: 0,
    firstVector: 0,
    expected: 0,
    autoEoi: 0,
    readsInService: 0,
});

export const isPicPort = (port: number): boolean => (port & ~0x81) === 0x20 || (port & ~1) === TRIGGER_PORT;

export class Pic {
    #state: PicState = [initial(), initial()];

    /** `onOutput` gets the level of the CPU's INTR pin after each change. */
    constructor(private readonly onOutput: (isHigh: boolean) => void) {}

    save(): PicState {
        return structuredClone(this.#state);
    }

    restore(state: PicState): void {
        this.#state = structuredClone(state);
        this.#update();
    }

    setLine(line: number, isHigh: boolean): void {
        const controller = this.#state[(line >> 3) & 1]!;
        const bit = 1 << (line & 7);
        if (isHigh) controller.requested |= bit & (~controller.levels | controller.levelTriggered);
        // an edge stays requested, however short the pulse
        else controller.requested &= ~(bit & controller.levelTriggered);
        controller.levels = isHigh ? controller.levels | bit : controller.levels & ~bit;
        this.#update();
    }

    /** Returns the vector. */
    acknowledge(): number {
        const take = (controller: Controller): number => {
            const bit = winner(controller);
            controller.requested &= ~bit | controller.levelTriggered;
            if (!controller.autoEoi) controller.inService |= bit;
            return bit ? 31 - Math.clz32(bit) : SPURIOUS;
        };
        const [master, slave] = this.#state;
        const line = take(master);
        const vector = line === CASCADE ? slave.firstVector + take(slave) : master.firstVector + line;
        this.#update();
        return vector;
    }

    read(port: number): number {
        const controller = this.#controllerAt(port);
        if (port >= TRIGGER_PORT) return controller.levelTriggered;
        if (port & 1) return controller.masked;
        return controller.readsInService ? controller.inService : controller.requested;
    }

    write(port: number, value: number): void {
        const controller = this.#controllerAt(port);
        if (port >= TRIGGER_PORT) controller.levelTriggered = value;
        else if (port & 1) writeData(controller, value);
        else writeCommand(controller, value);
        this.#update();
    }

    #controllerAt(port: number): Controller {
        return this.#state[port >= TRIGGER_PORT ? port & 1 : port >> 7]!;
    }

    #update(): void {
        const [master, slave] = this.#state;
        master.requested = (master.requested & ~(1 << CASCADE)) | (winner(slave) ? 1 << CASCADE : 0);
        this.onOutput(winner(master) !== 0);
    }
}

function writeCommand(controller: Controller, value: number): void {
    if (value & ICW1) {
        const { levels, levelTriggered } = controller;
        Object.assign(controller, initial(), {
            levels,
            levelTriggered,
            requested: levels & levelTriggered,
            masked: 0,
            expected: 3,
        });
    } else if (value & OCW3) {
        if (value & READ_REGISTER) controller.readsInService = value & 1;
    } else if (value & END_OF_INTERRUPT)
        controller.inService &= ~(value & SPECIFIC ? 1 << (value & 7) : lowestBit(controller.inService));
}

function writeData(controller: Controller, value: number): void {
    if (controller.expected === 0) return void (controller.masked = value);
    if (controller.expected === 3) controller.firstVector = value & 0xf8;
    if (controller.expected === 1) controller.autoEoi = value & AUTO_EOI;
    controller.expected--;
}
