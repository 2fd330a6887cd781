// What this computer has for building the VM image. bootstrap.mjs asks before any package is installed, so this is
// plain JavaScript that parses in Node.js 12.
import { spawnSync } from "node:child_process";
import { existsSync, statSync } from "node:fs";
import { delimiter, join } from "node:path";

/** Where installers put programs, and which PATH may lack: for an ordinary user, or in a terminal that was open before. */
const usualFolders = () =>
    process.platform === "win32"
        ? [join(process.env.ProgramFiles || "C:\\Program Files", "Go", "bin")]
        : ["/usr/local/go/bin", "/opt/homebrew/bin", "/usr/local/sbin", "/usr/sbin", "/sbin", "/usr/bin"];

export function findProgram(name) {
    // a file without an extension is a shell script on Windows, such as the one beside npm.cmd
    const names = process.platform === "win32" ? [`${name}.exe`, `${name}.cmd`] : [name];
    return [...(process.env.PATH || "").split(delimiter), ...usualFolders()]
        .filter(folder => folder !== "")
        .flatMap(folder => names.map(file => join(folder.replace(/^"(.*)"$/, "$1"), file)))
        .find(path => existsSync(path) && !statSync(path).isDirectory());
}

const HAS_PIP = "import sys, pip; sys.exit(sys.version_info[0] < 3)";

export function pipPython() {
    // Each is run: the first on PATH may have no pip, and Windows has a python.exe that only advertises its store.
    const candidates =
        process.platform === "win32" ? ["python", "py", "python3"] : ["python3", "/usr/bin/python3", "python"];
    return candidates.find(
        python => spawnSync(python, ["-c", HAS_PIP], { stdio: "ignore", windowsHide: true }).status === 0,
    );
}

/** By system, the likeliest first: the program, its command, and its names for the packages that differ from Debian's. */
const MANAGERS = {
    linux: [
        ["apt-get", "sudo apt-get install", {}],
        ["dnf", "sudo dnf install", { "golang-go": "golang" }],
        ["pacman", "sudo pacman -S", { "golang-go": "go", "python3-pip": "python-pip" }],
        ["apk", "sudo apk add", { "golang-go": "go", "python3-pip": "py3-pip" }],
        ["brew", "brew install", { "golang-go": "go", "python3-pip": "python" }],
    ],
    darwin: [["brew", "brew install", { "golang-go": "go", "python3-pip": "python" }]],
    win32: [["winget", "winget install", { "golang-go": "GoLang.Go", "python3-pip": "Python.Python.3.13" }]],
};

export function installCommand(debianPackages) {
    const known = MANAGERS[process.platform] || [];
    const manager = process.platform === "linux" ? known.find(([program]) => findProgram(program)) : known[0];
    if (!manager) return undefined;
    const [, command, names] = manager;
    const isRoot = process.getuid !== undefined && process.getuid() === 0;
    const packages = debianPackages.map(name => names[name] || name);
    return [isRoot ? command.replace("sudo ", "") : command, ...packages].join(" ");
}

export function whyNoTools() {
    const missing = [
        // any version will do: an old one downloads a newer one
        ...(findProgram("go") ? [] : [["Go", "golang-go"]]),
        ...(pipPython() ? [] : [["Python 3 with pip", "python3-pip"]]),
    ];
    if (missing.length === 0) return undefined;
    const command = installCommand(missing.map(([, debianPackage]) => debianPackage));
    const [them, again] = [
        missing.length > 1 ? "them" : "it",
        process.platform === "win32" ? "in a new terminal" : "again",
    ];
    return {
        code: "image.tools-missing",
        message: `Building the VM image needs ${missing.map(([name]) => name).join(" and ")}, which this computer does not have.`,
        advice: [
            ...(command
                ? [`Install ${them}, then run this command ${again}:`, `  ${command}`]
                : [`Install ${them}, then run this command ${again}.`]),
            "Or take the image of a published Drydock site: npm run drydock -- image use FOLDER|URL",
        ].join("\n"),
    };
}
