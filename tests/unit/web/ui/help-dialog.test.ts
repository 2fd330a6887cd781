// @vitest-environment happy-dom
import { render, screen } from "@testing-library/svelte";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import * as site from "../../../../src/shared/browser/site";
import HelpDialog from "../../../../src/web/ui/header/HelpDialog.svelte";
import { expectAccessible } from "./accessible";
import Bench from "./Bench.svelte";
import { makeLesson, makeStep, makeWorkbench } from "./fakes";

// a site below a path, where a link to /NOTICES.txt would miss
beforeEach(() => {
    vi.spyOn(site, "siteUrl").mockImplementation(relative => new URL(relative, "https://school.test/docker/"));
});
afterEach(() => void vi.unstubAllEnvs());

async function shown({ development }: { development: boolean }): Promise<HTMLElement> {
    vi.stubEnv("DEV", development);
    const { workbench } = await makeWorkbench(makeLesson([makeStep("one")]));
    workbench.helpShown = true;
    render(Bench, { workbench, show: HelpDialog });
    return screen.findByRole("dialog", { name: "Help" });
}

describe("the help dialog", () => {
    test("opens the site's licence notices in a new tab, so that the VM keeps running", async () => {
        const dialog = await shown({ development: false });
        const link = screen.getByRole("link", { name: "licence notices" });
        expect(link.getAttribute("href")).toBe("https://school.test/docker/NOTICES.txt");
        expect(link.getAttribute("target")).toBe("_blank");
        await expectAccessible(dialog);
    });

    test("has no such link on the development server, which has no notices", async () => {
        await shown({ development: true });
        expect(screen.queryByRole("link", { name: "licence notices" })).toBeNull();
    });

    test("passes its width to the shared frame", async () => {
        const dialog = await shown({ development: false });
        expect(dialog.style.getPropertyValue("--dialog-width")).toBe("760px");
    });
});
