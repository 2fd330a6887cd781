// @vitest-environment happy-dom
import { expect, test, vi } from "vitest";
import { Store } from "../../../../src/shared/state/store";
import * as claims from "../../../../src/shared/storage/claim/open-claim";
import type { ClaimStore } from "../../../../src/shared/storage/stores";
import { LessonTabs } from "../../../../src/web/app/tabs/lesson-tabs";

const claim = {
    ask: async () => true,
    onGive: vi.fn(),
    leave: vi.fn(),
    verify: vi.fn(),
    state: new Store({ kind: "here" }),
};

test("a page verifies its claim when it becomes visible, but not while it is being left", async () => {
    vi.spyOn(claims, "openClaim").mockReturnValue(claim as unknown as ReturnType<typeof claims.openClaim>);
    await new LessonTabs({ tab: "a", claims: {} as ClaimStore, save: vi.fn(), onLost: vi.fn() }).claim("part/lesson");
    const hidden = vi.spyOn(document, "hidden", "get").mockReturnValue(true);
    dispatchEvent(new Event("pagehide"));
    document.dispatchEvent(new Event("visibilitychange"));
    expect(claim.leave).toHaveBeenCalledOnce();
    expect(claim.verify).not.toHaveBeenCalled();
    hidden.mockReturnValue(false);
    document.dispatchEvent(new Event("visibilitychange"));
    expect(claim.verify).toHaveBeenCalledOnce();
});
