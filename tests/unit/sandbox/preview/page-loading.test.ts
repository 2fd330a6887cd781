import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { deferred } from "../../../../src/shared/async/deferred";
import { PageLoading } from "../../../../src/sandbox/preview/page-loading";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test("a page loads until the frame has its parts too", async () => {
    const loading = new PageLoading();
    const [page, style] = [deferred<void>(), deferred<void>()];
    loading.follow(true, page.promise);
    expect(loading.state).toBe(true);
    page.resolve();
    await vi.advanceTimersByTimeAsync(100);
    loading.follow(false, style.promise);
    await vi.advanceTimersByTimeAsync(10_000);
    expect(loading.state).toBe(true);
    loading.loaded();
    expect(loading.state).toBe(false);
});

test("a download ends without a page", async () => {
    const loading = new PageLoading();
    loading.follow(true, Promise.reject(new Error("The guest has closed the connection.")));
    await vi.advanceTimersByTimeAsync(1_000);
    expect(loading.state).toBe(false);
});

test("what a page asks for later is not its loading", () => {
    const loading = new PageLoading();
    loading.follow(false, new Promise(() => undefined));
    expect(loading.state).toBe(false);
});
