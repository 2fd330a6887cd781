import { breath } from "../../../shared/async/yield";

/**
 * Counts up to `count`, with a pause for whatever waits before each step. What is heavy is mounted by it, part by part:
 * all at once would block the page while the machine starts on the other core. Call it while a component is made.
 */
export function oneByOne(count: number): { readonly made: number } {
    let made = $state(0);
    $effect(() => {
        let left = false;
        void (async () => {
            for (let next = 1; next <= count; next++) {
                await breath();
                if (left) return;
                made = next;
            }
        })();
        return () => (left = true);
    });
    return {
        get made() {
            return made;
        },
    };
}
