import { ensureGo } from "./go-toolchain";
import { run } from "./program";
import type { StageContext } from "./stage";

/** Files of a program's folder that are not in the program. */
export const GO_TESTS = /_test\.go$|^testdata$/;

/** Builds the static program in `folder` for the guest. */
export async function buildGo(
    folder: string,
    program: string,
    { log, signal }: Pick<StageContext, "log" | "signal">,
): Promise<void> {
    // -buildvcs=false: git refuses to tell root about a user's clone, and the commit is no input of the program
    const flags = ["-trimpath", "-buildvcs=false", "-ldflags=-s -w -buildid="];
    await run(await ensureGo({ log, signal }), ["build", ...flags, "-o", program, "."], {
        log,
        signal,
        cwd: folder,
        // 386 with SSE2, which v86 has; its x87 is slow software
        env: { GOOS: "linux", GOARCH: "386", GO386: "sse2", CGO_ENABLED: "0", GOROOT: "" },
    });
}
