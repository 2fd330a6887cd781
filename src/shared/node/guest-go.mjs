// How Go programs are compiled for the guest. bootstrap.mjs starts on that before any package is installed, so this is
// plain JavaScript that parses in Node.js 12.
import { spawn } from "node:child_process";
import { findProgram } from "./build-host.mjs";

export const GUEST_TARGET = {
    GOOS: "linux",
    GOARCH: "amd64",
    GOAMD64: "v2",
    CGO_ENABLED: "0",
    GOROOT: "",
    GOWORK: "off",
};

export const COMPILE_FLAGS = [
    "-trimpath",
    // git refuses to tell root about a user's clone, and the commit is no input of the program
    "-buildvcs=false",
    // the linker would drop it anyway
    "-gcflags=all=-dwarf=false",
];

export function warmBuildCache(folder) {
    // `list -export` compiles every package and links nothing
    const go = [findProgram("go") || "go", "list", "-export", ...COMPILE_FLAGS, "."];
    const nice = findProgram("nice");
    const [program, ...argv] = nice ? [nice, "-n", "19", ...go] : go;
    const env = { ...process.env, ...GUEST_TARGET, GOTOOLCHAIN: "local" };
    const child = spawn(program, argv, { cwd: folder, env, stdio: "ignore", windowsHide: true });
    child.on("error", () => undefined); // the real build meets the same problem, and reports it
    child.unref();
    return () => {
        // Without a pid it has not started, and Node would signal our own process group. On SIGINT, Go cleans up.
        if (child.pid !== undefined) child.kill("SIGINT");
    };
}
