import type { Tree } from "../tree/tree";

/**
 * Marks a package as installed whose files the image has from elsewhere. debian.lab's package of that name has the same
 * files, so adding and removing it would delete them. The epoch in the version prevents an upgrade to it.
 */
export function recordOwnPackage(root: Tree, name: string, version: string, provides?: string): void {
    const fields = [
        `Package: ${name}`,
        "Status: install ok installed",
        "Maintainer: Drydock",
        "Architecture: amd64",
        `Version: 1:${version}`,
        ...(provides === undefined ? [] : [`Provides: ${provides}`]),
        "Description: part of this image",
    ];
    root.append("/var/lib/dpkg/status", `${fields.join("\n")}\n\n`);
    root.write(`/var/lib/dpkg/info/${name}.list`, "");
}
