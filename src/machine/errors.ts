/** The named errors of this layer, in one place, so that a problem has the same words wherever it shows. */
import { adviceFor, BUILD_AGAIN, RUN_AGAIN } from "../shared/advice";
import { DrydockError } from "../shared/errors";
import { msg } from "../shared/i18n/message";

/** MB. With less, the guest's Linux does not start; the emulator would silently accept a smaller number. */
export const LEAST_MEMORY = 64;
export const MOST_MEMORY = 2047;

const RESTART = adviceFor({ page: msg("Restart the machine. Files in the editor are kept."), commandLine: RUN_AGAIN });

export const stoppedError = () =>
    new DrydockError("vm.stopped", msg("The machine was stopped."), msg("Start it again to continue."));

export const notRunning = () =>
    new DrydockError("vm.not-running", msg("The machine is not running."), msg("Start it first."));

export const noNativeCluster = (): DrydockError =>
    new DrydockError(
        "native.cluster",
        msg(
            "A cluster cannot run on a native guest: it would change the settings and the clock of this computer's kernel.",
        ),
        msg("Preview this lesson in the VM: leave out --native."),
    );

export const saveRunning = () =>
    new DrydockError("vm.saving", msg("The machine is already being saved."), msg("Wait until that has finished."));

export const workerDied = (cause: unknown) =>
    new DrydockError("vm.worker-died", msg("The machine has crashed."), RESTART, { cause });

export const noWebAssembly = () =>
    new DrydockError(
        "vm.no-webassembly",
        msg("This browser cannot run the machine: WebAssembly is missing or turned off."),
        msg("Use a current Chromium, Firefox or Safari, and turn off lockdown or strict security modes for this page."),
    );

export const noMemory = (megabytes: number, cause?: unknown) =>
    new DrydockError(
        "vm.no-memory",
        msg("There is not enough memory for a machine with {megabytes} MB.", { megabytes }),
        adviceFor({
            page: msg("Close other tabs and programs, then reload the page."),
            commandLine: "End other programs, or give the machine less memory.",
        }),
        { cause },
    );

export const diskOutgrown = (cause: unknown) =>
    new DrydockError(
        "vm.disk-outgrown",
        msg("The machine has written more to its disk than there is memory for."),
        adviceFor({
            page: msg("Close other tabs and programs, and write less in the next machine."),
            commandLine: "End other programs, or write less.",
        }),
        { cause },
    );

export const STORAGE_FULL = "vm.storage-full";

export const storageFull = (cause: unknown): DrydockError =>
    new DrydockError(
        STORAGE_FULL,
        msg("The machine has paused, because there is no storage left for its disk."),
        adviceFor({
            page: msg(
                "Nothing is lost. Delete checkpoints, or free space on this computer, and it continues by itself. A restart empties its disk and keeps your files.",
            ),
            commandLine: "Free space in the temporary folder, and it continues by itself.",
        }),
        { cause },
    );

export const memoryOutOfRange = (megabytes: number) =>
    new DrydockError(
        "vm.memory-out-of-range",
        msg("A machine cannot have {megabytes} MB of memory.", { megabytes }),
        msg("Choose a whole number from {least} to {most} MB.", { least: LEAST_MEMORY, most: MOST_MEMORY }),
    );

export const kernelPanic = (line: string) =>
    new DrydockError("vm.kernel-panic", msg("The machine's Linux has crashed."), RESTART, { cause: new Error(line) });

export const memoryDiffers = (wanted: number, saved: number) =>
    new DrydockError(
        "vm.memory-differs",
        msg("The snapshot is of a machine with {saved} MB, not {wanted} MB.", { saved, wanted }),
        msg("The machine boots without the snapshot, which takes a few seconds longer."),
    );

export const restoreFailed = (cause: unknown) =>
    new DrydockError(
        "vm.restore-failed",
        msg("The saved state of the machine could not be restored."),
        msg("The machine boots without the snapshot, which takes a few seconds longer."),
        { cause },
    );

export const guestEnded = (how: "switched off" | "restarted") =>
    new DrydockError(
        "vm.guest-ended",
        how === "restarted"
            ? msg("The machine was restarted from the inside.")
            : msg("The machine was switched off from the inside."),
        RESTART,
    );

/** `instruction`: as `describeInstruction` names it. */
export const unknownInstruction = (instruction: string) =>
    new DrydockError(
        "vm.unknown-instruction",
        msg("A program ran an instruction that the VM's CPU does not have: {instruction}.", { instruction }),
        msg('If it exited with "Illegal instruction", use a build of it for x86-64-v3 or for an older CPU.'),
    );

const RELOAD = adviceFor({ page: msg("Check the connection and reload the page."), commandLine: BUILD_AGAIN });

export const unreachable = (path: string, cause?: unknown) =>
    new DrydockError("image.unreachable", msg("Part of the machine could not be loaded ({path}).", { path }), RELOAD, {
        cause,
    });

export const damaged = (path: string, cause?: unknown) =>
    new DrydockError(
        "image.damaged",
        msg("Part of the machine arrived damaged ({path}).", { path }),
        adviceFor({
            page: msg(
                "Reload the page without the browser's cache (Ctrl+Shift+R). If that fails too, build the image again.",
            ),
            commandLine: BUILD_AGAIN,
        }),
        { cause },
    );

export const wrongFormat = (detail: string, cause?: unknown) =>
    new DrydockError(
        "image.wrong-format",
        msg("This version cannot read the machine image: {detail}.", { detail }),
        msg("Build the image again with this version: `npm run drydock -- image build`."),
        { cause },
    );

const REREAD = adviceFor({ page: msg("Restart the machine. Files in the editor are kept."), commandLine: BUILD_AGAIN });

export const chunkMissing = (chunk: number, cause?: unknown) =>
    new DrydockError("image.chunk-missing", msg("Chunk {chunk} of the machine's disk is missing.", { chunk }), REREAD, {
        cause,
    });

export const chunkDamaged = (chunk: number, cause?: unknown) =>
    new DrydockError(
        "image.chunk-damaged",
        msg("Chunk {chunk} of the machine's disk arrived damaged twice.", { chunk }),
        REREAD,
        {
            cause,
        },
    );

export const diskWaiting = (cause?: unknown) =>
    new DrydockError(
        "image.unreachable",
        msg("The machine is waiting for part of its disk: the network does not answer."),
        msg("It continues by itself when the connection is back."),
        { cause },
    );

export const noPointStorage = (cause?: unknown) =>
    new DrydockError(
        "point.no-storage",
        msg("Checkpoints cannot be saved: this browser gives the page no storage for them."),
        msg("Files and progress are kept. Containers and images last until you leave the page."),
        { cause },
    );

export const noRoomForPoint = (cause?: unknown) =>
    new DrydockError(
        "point.no-room",
        msg("Could not save a checkpoint: the browser's storage for this page is full."),
        msg("Remove checkpoints that you no longer need. The existing ones are intact."),
        { cause },
    );

const STARTS_AFRESH = msg("The machine starts afresh, with your files and your progress.");

const FRESH_VM = msg(
    "You are in a fresh VM with your files and progress, but without your containers and images. The checkpoint has not been deleted.",
);

export const pointMissing = (id: string) =>
    new DrydockError("point.missing", msg("The checkpoint is no longer in this browser."), STARTS_AFRESH, {
        cause: new Error(`there is no point ${id}`),
    });

export const pointDamaged = (what: string, cause?: unknown) =>
    new DrydockError("point.damaged", msg("The checkpoint is damaged and cannot be restored."), STARTS_AFRESH, {
        cause: new Error(what, { cause }),
    });

export const pointOfOtherImage = (base: string, cause?: unknown): DrydockError =>
    new DrydockError(
        "point.other-image",
        msg("Your checkpoint cannot be restored: this site no longer has the VM image that it was saved on."),
        FRESH_VM,
        { cause: new Error(`it was saved on ${base}`, { cause }) },
    );

export const pointNewer = (): DrydockError =>
    new DrydockError(
        "point.newer",
        msg("Your checkpoint cannot be restored: it was saved by a newer version of Drydock."),
        FRESH_VM,
    );

export const pointFileNewer = (): DrydockError =>
    new DrydockError(
        "point.newer",
        msg("This checkpoint file was saved by a newer version of Drydock."),
        msg("Open it on the site where you saved it, or ask your instructor to update this one."),
    );

export const notAPoint = (cause?: unknown) =>
    new DrydockError(
        "point.not-a-point",
        msg("This file is not a checkpoint."),
        msg("Choose a file that ends in .drydock-machine."),
        { cause },
    );
