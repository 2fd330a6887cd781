// Whether this computer can build the VM image. bootstrap.mjs asks before any package is installed, so this is plain
// JavaScript that parses in Node.js 12.

const SYSTEMS = { darwin: "macOS", win32: "Windows", linux: "Linux" };

export function whyNoBuild() {
    // the guest's 32-bit x86 programs run natively during the build
    if (process.platform === "linux" && process.arch === "x64") return undefined;
    const system = SYSTEMS[process.platform] || process.platform;
    return {
        code: "image.needs-linux",
        message: `The VM image can only be built on x86-64 Linux, and this is ${system} on ${process.arch}.`,
        advice: [
            "Take the image of a published Drydock site, which works on every system:",
            "  npm run drydock -- image use FOLDER|URL",
            "  npm run drydock -- start",
            "To make such a site, run `npm run drydock -- site FOLDER` on Debian or Ubuntu on x86-64.",
        ].join("\n"),
    };
}
