/** What a stage does, for people who wait for it and know neither its name nor its key. */

const WORDS: readonly (readonly [RegExp, string])[] = [
    [/^debian-kernel$/, "Unpacking Debian's kernel"],
    [/^debian-busybox$/, "Unpacking Debian's BusyBox"],
    [/^c-toolchain$/, "Fetching the C compiler"],
    [/^(guest-root|guest-git)$/, "Installing Debian and Docker"],
    [/^(agent|runtime)$/, "Compiling Drydock's programs for the VM"],
    [/^emulator$/, "Preparing the emulator"],
    [/^trust$/, "Creating certificates"],
    [/^base-root$/, "Installing Debian"],
    [/^hub-(.+)$/, "Building the $1 image"],
    [/^(bundle-images|images-.+|pack-.+|preloaded)$/, "Packing images and packages"],
    [/^(wheels|wheels-.+|pip-wheels)$/, "Fetching Python packages"],
    [/^(debs|image-debs|icu)$/, "Fetching Debian packages"],
    [/^npm-packages$/, "Fetching npm packages"],
    [/^npm-programs$/, "Fetching npm and yarn"],
    [/^go-modules$/, "Fetching Go modules"],
    [/^conda-packages$/, "Fetching conda packages"],
    [/^jars-.+$/, "Fetching Java libraries"],
    [/^kubernetes-programs$/, "Compiling Kubernetes"],
    [/^disk$/, "Writing the VM's disk"],
    [/^snapshot$/, "Booting the VM for its snapshot"],
    [/^(bare-)?base$/, "Assembling the VM image"],
    [/^compressed-(bare-)?base$/, "Compressing the VM image"],
    [/^prefetch$/, "Listing what the first commands read"],
    [/^linked-(.+)$/, "Compiling the $1 programs ahead of time"],
    [/^compact-.+$/, "Compacting the cluster's checkpoint"],
    [/^lesson-cluster-.+$/, "Starting the cluster for its checkpoint"],
    [/^lesson-.+$/, "Running a lesson's setup for its checkpoint"],
    [/^.+\.download$/, "Downloading the VM image"],
];

/** "disk" for the folder or lock "disk-8313f2daceaeaf46b883". */
export const stageOfFolder = (folder: string): string => folder.replace(/-[0-9a-f]{20}$/, "");

export function stageWords(stage: string): string {
    const known = WORDS.find(([pattern]) => pattern.test(stage));
    return known ? stage.replace(...known) : "Building a part of the VM image";
}

/** `progress`: a stage's own report. Only a count is taken from it: the rest is output of build tools. */
export function withCount(words: string, progress = ""): string {
    const count = /\b\d+( %| of \d+)/.exec(progress)?.[0];
    return count === undefined ? words : `${words}, ${count}`;
}
