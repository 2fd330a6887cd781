/** v86's own 32-bit CPU, on which the bases of releases up to 1.1 and their checkpoints run. */
import type { V86Cpu } from "../../v86/v86";
import { InstructionCounter, SAMPLE_MILLISECONDS } from "./instruction-counter";
import type { Processor } from "../pc/processor";

/** The parameter of `set_jit_config` for the pages in one compiled module. With one, `docker run` is nearly twice as fast. */
const MAX_PAGES = 1;

/** The v86 in those bases has a larger table of compiled pages, and hands out an entry twice when 3,170 are in use. */
const SAFE_PAGES = 3000;

export class V86Processor implements Processor {
    readonly #counter: InstructionCounter;
    readonly #sampler: ReturnType<typeof setInterval>;
    translations = 0;

    constructor(private readonly cpu: V86Cpu) {
        cpu.set_jit_config(MAX_PAGES, 1);
        this.#counter = new InstructionCounter(() => cpu.instruction_counter[0]! >>> 0);
        this.#sampler = setInterval(() => this.#counter.sample(), SAMPLE_MILLISECONDS);
        const { codegen_finalize, jit_clear_func, main_loop } = cpu;
        cpu.codegen_finalize = (...module) => {
            this.translations++;
            codegen_finalize.apply(cpu, module);
        };
        cpu.jit_clear_func = index => {
            this.translations--;
            jit_clear_func.call(cpu, index);
        };
        cpu.main_loop = () => {
            if (this.translations > SAFE_PAGES) cpu.jit_clear_cache();
            return main_loop();
        };
    }

    get instructions(): number {
        return this.#counter.sample();
    }

    get isIdle(): boolean {
        return this.cpu.in_hlt[0] === 1;
    }

    skipTime(milliseconds: number): void {
        const later = this.#clearClockOffset() + BigInt(Math.round(milliseconds * 1e6));
        this.cpu.set_tsc(Number(BigInt.asIntN(32, later)), Number(BigInt.asIntN(32, later >> 32n)));
    }

    async restoring(restore: () => Promise<void>): Promise<void> {
        const { cpu } = this;
        this.#clearClockOffset();
        // v86 replaces these three views of its memory with copies from the state, which the CPU never sees. So write
        // the values into memory and put the views back.
        const { last_result, fpu_status_word, mxcsr } = cpu;
        await restore();
        last_result[0] = cpu.last_result[0]!;
        fpu_status_word[0] = cpu.fpu_status_word[0]!;
        mxcsr[0] = cpu.mxcsr[0]!;
        Object.assign(cpu, { last_result, fpu_status_word, mxcsr });
    }

    dispose(): void {
        clearInterval(this.#sampler);
    }

    /**
     * `set_tsc` takes the present offset for 0. With another, the guest's timers stop after some twenty seconds. Returns
     * the counter as it was.
     */
    #clearClockOffset(): bigint {
        const { cpu } = this;
        cpu.store_current_tsc();
        const [low, high] = [cpu.current_tsc[0]!, cpu.current_tsc[1]!];
        cpu.set_tsc(low, high);
        return (BigInt(high >>> 0) << 32n) | BigInt(low >>> 0);
    }
}
