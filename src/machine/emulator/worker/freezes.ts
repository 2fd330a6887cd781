/** Milliseconds. No work of this thread takes as long. */
const LEAST_FREEZE = 45_000;
const READ_EVERY = 5_000;

/**
 * Makes `clock` leave out the time in which this thread was frozen. v86 takes all its clocks from `performance.now`, so
 * call this before v86 is loaded. Otherwise Linux would charge that time to the running process and then starve it,
 * while every periodic task makes up for each missed period.
 */
export function hideFreezes(clock: { now: () => number }, onThaw: () => void): void {
    const read = clock.now.bind(clock);
    let last = read();
    let hidden = 0;
    clock.now = () => {
        const now = read();
        const gap = now - last;
        last = now;
        if (gap > LEAST_FREEZE) {
            // not all of it, so that rounding cannot turn the clock back
            hidden += gap - 1;
            onThaw();
        }
        return now - hidden;
    };
    // a stopped VM reads no clock
    setInterval(clock.now, READ_EVERY);
}
