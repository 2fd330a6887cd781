import pLimit from "p-limit";

/** Does `work` for each item, at most `width` at a time. The results are in the items' order; the first rejection stops the rest from starting. */
export async function inParallel<Item, Result>(
    width: number,
    items: readonly Item[],
    work: (item: Item) => Promise<Result>,
): Promise<Result[]> {
    const limit = pLimit(width);
    return limit.map(items, async item => {
        try {
            return await work(item);
        } catch (thrown) {
            limit.clearQueue();
            throw thrown;
        }
    });
}
