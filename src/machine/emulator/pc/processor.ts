/** What the machine needs of the CPU that runs v86's devices. */
export interface Processor {
    /** Since it was made. */
    readonly instructions: number;
    /** The pieces of translated code that it holds. */
    readonly translations: number;
    /** Whether it waits for an interrupt. */
    readonly isIdle: boolean;
    /** Moves the time stamp counter, which counts nanoseconds, ahead. */
    skipTime(milliseconds: number): void;
    /** Wraps `restore`, in which v86 sets its state. */
    restoring(restore: () => Promise<void>): Promise<void>;
    dispose(): void;
}
