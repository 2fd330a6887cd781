/** Runs a project's tests in a second VM, so that nothing but the files can make them pass. */
import type { Lesson } from "../../../course/format/lesson";
import { RequestWatch } from "../../../course/project/request-watch";
import type { ShownRun } from "../../../course/project/results";
import { runRubric, type RubricOptions } from "../../../course/project/run-rubric";
import type { ProjectFiles } from "../../../course/project/submitted-files";
import { openGuest, type Guest } from "../../../machine/guest/guest";
import { renamePreloadedImages } from "../../../machine/guest/preloaded-images";
import { withUnpackedPulls } from "../../../sandbox/pulls/with-unpacked-pulls";
import { abortable } from "../../../shared/async/abort";
import type { Stop } from "../../../shared/async/lifetime";
import type { GuestServices } from "../page/guest-services";
import { needsOf } from "../session/machine-needs";
import type { Opening } from "../startup/opening";

/** Rejects if the VM does not start. */
export async function testInTab(
    opening: Opening,
    { packs, testInternet }: GuestServices,
    project: Lesson,
    files: ProjectFiles,
    { signal, onItem }: Pick<RubricOptions, "signal" | "onItem">,
): Promise<ShownRun> {
    await abortable(packs.forLiveSetup(project), signal);
    const { internet, hasRealImages, connections } = testInternet(project);
    const requests = new RequestWatch();
    requests.follow(connections);
    let detach: Stop | undefined;
    const machine = opening.createMachine(needsOf(project));
    try {
        const watched = connections.watch(requests.watch(internet));
        const opened: Promise<Guest> = openGuest(machine, {
            internet: withUnpackedPulls(
                watched,
                () => opened,
                () => true,
            ),
            signal,
        });
        const guest = await opened;
        detach = connections.attach(guest.agent.connections);
        await connections.applied;
        await machine.tuning?.loadModules(project.requires.images);
        if (hasRealImages) await guest.engineReady(signal).then(() => renamePreloadedImages(guest.agent, signal));
        return await runRubric(project, files, guest, { signal, onItem, requests, withTexts: true }).finally(
            guest.close,
        );
    } finally {
        detach?.();
        await machine.stop();
    }
}
