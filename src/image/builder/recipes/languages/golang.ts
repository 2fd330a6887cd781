/** Debian's source of Go, changed for an emulated CPU. The host bootstraps and cross-compiles it, which would take the VM an hour. */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join, relative, sep } from "node:path";
import { DrydockError } from "../../../../shared/errors";
import { GUEST_TARGET } from "../../../../shared/node/guest-go.mjs";
import { runInGuest } from "../../guest-step/run-in-guest";
import { ensureGo } from "../../stage-runner/go-toolchain";
import { run } from "../../stage-runner/program";
import { addHostFiles } from "../../tree/host-files";
import { unpack } from "../../tree/tar";
import { addAdduser } from "../common";
import { fromDebian, PATH, type Build, type PlanRecipe } from "../recipe";

const GOROOT = "/usr/local/go";
const TOOLS = "pkg/tool/linux_amd64";
const OTHERS = "386|x86|arm|arm64|loong64|mips|mipsle|mips64|mips64le|ppc64|ppc64le|riscv64|s390x|wasm";

/** Below src/cmd. */
const PATCHES: readonly (readonly [file: string, pattern: RegExp, replacement: string])[] = [
    // a compiler and a linker for one processor are a quarter smaller
    ["compile/main.go", new RegExp(`^\\t"(cmd/compile/internal/)?(${OTHERS})".*\\n`, "gm"), ""],
    ["link/main.go", new RegExp(`^\\t("cmd/link/internal/(${OTHERS})"|case "(${OTHERS})".*\\n.*)\\n`, "gm"), ""],
    [
        "compile/internal/ssa/config.go",
        /(\n\tswitch arch \{).*?(\n\tcase "amd64":.*?)\n\tcase .*?(\n\tdefault:\n\t\tctxt\.Diag\("arch )/s,
        "$1$2$3",
    ],
    // debug information doubles the linker's work
    ["compile/internal/base/flag.go", /Flag\.Dwarf = buildcfg\.GOARCH != "wasm"/, "Flag.Dwarf = false"],
    ["link/internal/ld/main.go", /\*FlagW = \*FlagS \/\/ -s implies.*/, "*FlagW = true"],
    // git is a missing command here, and a build in a copied repository would ask it for the commit
    ["go/internal/cfg/cfg.go", /^(\tBuildBuildvcs +=) "auto"/m, '$1 "false"'],
];

/** What web servers, command-line tools and their tests need. The rest is compiled when it is used. */
const COMPILED = (
    "net/http net/http/httptest html/template encoding/json encoding/xml encoding/csv encoding/gob database/sql " +
    "log/slog testing os/exec os/signal os/user regexp flag embed crypto/md5 text/tabwriter container/heap " +
    "container/list io/ioutil net/rpc math/rand/v2"
).split(" ");

/** The compiled library lies beside its source, not in the build cache, which a Dockerfile may cover with a mount. */
const IN_GOROOT = "installgoroot=all";

/** A program compiles, and nothing of the library with it. */
const CHECK = `cd /tmp
printf 'package main\\n\\nimport "net/http"\\n\\nfunc main() { println(http.StatusOK) }\\n' >main.go
[ "$(go build -v -o try main.go 2>&1 | tee /dev/console)" = command-line-arguments ]
[ "$(./try 2>&1)" = 200 ]`;

export const golang: PlanRecipe = inputs => ({
    code: import.meta.filename,
    description: fromDebian(
        "Go from Debian 13 (trixie) for linux/amd64: its compiler, linker and go command built for this processor alone, with the standard library compiled",
    ),
    env: {
        GOLANG_VERSION: inputs.version!,
        GOTOOLCHAIN: "local",
        GOPATH: "/go",
        CGO_ENABLED: "0",
        PATH: `/go/bin:${GOROOT}/bin:${PATH}`,
    },
    workdir: "/go",
    cmd: ["bash"],
    async run(build) {
        const { root } = build;
        const goroot = await bootstrap(build);
        await patch(build, goroot);
        await addGo(build, goroot);
        // go.lab has no checksum database, and go.sum is checked all the same
        root.write(`${GOROOT}/go.env`, "GOPROXY=http://go.lab\nGOSUMDB=off\nGOTOOLCHAIN=local\n");
        for (const folder of ["/go", "/go/src", "/go/bin"]) root.mkdir(folder, { mode: 0o1777 });
        root.write("/root/.config/go/telemetry/mode", "off\n");
        addAdduser(root);
        await runInGuest(inputs, build, { script: CHECK, env: build.env, outputs: [] });
    },
});

/** The user's settings would change the library's build IDs, and the guest would compile it again. */
const DEFAULTS = { ...GUEST_TARGET, GOAMD64: "v1", GOENV: "off", GOFLAGS: "", GOEXPERIMENT: "", GOTOOLCHAIN: "local" };
const FOR_HOST = { GOOS: "", GOARCH: "" };

/** Does what make.bash does. Resolves to a GOROOT of the image's release whose programs run on the host. */
async function bootstrap({ work, debs, version, log, signal, progress }: Build): Promise<string> {
    const goroot = join(work, "go");
    const files = unpack((await debs()).flatMap(({ entries }) => entries));
    const source = files.glob("/usr/share/go-*")[0]!;
    await mkdir(goroot);
    for (const [path, node] of files.walk(source)) {
        // with the compiler's profile, each of its three builds takes twice as long
        if (/\/(testdata|go-[^/]+\/(test|misc))(\/|$)|_test\.go$|\.pgo$/.test(path)) continue;
        const target = join(goroot, path.slice(source.length));
        await (node.kind === "folder" ? mkdir(target) : writeFile(target, files.read(path)));
    }
    await writeFile(join(goroot, "VERSION"), `go${version}\n`);

    progress("bootstrapping Go");
    const host = await ensureGo({ log, signal });
    const env = { ...DEFAULTS, ...FOR_HOST, GOCACHE: join(work, "cache") };
    const options = { log, signal, cwd: join(goroot, "src") };
    const dist = join(work, "dist.exe");
    await run(host, ["build", "-o", dist, "./cmd/dist"], { ...options, env: { ...env, GO111MODULE: "off" } });
    const GOROOT_BOOTSTRAP = (await run(host, ["env", "GOROOT"], { log, signal, env })).trim();
    await run(dist, ["bootstrap", "-a"], { ...options, env: { ...env, GOROOT: goroot, GOROOT_BOOTSTRAP } });
    return goroot;
}

async function patch({ files }: Build, goroot: string): Promise<void> {
    for (const [file, pattern, replacement] of PATCHES) {
        const path = join(goroot, "src/cmd", file);
        const text = await readFile(path, "utf8");
        if (text.search(pattern) < 0)
            throw new DrydockError("image.recipe", `Go's ${file} no longer has ${pattern}.`, "Adapt the recipe.");
        await writeFile(path, text.replace(pattern, replacement));
    }
    await writeFile(join(goroot, "src/cmd/go/sandbox.go"), files.read("/sandbox.go"));
}

async function addGo({ root, work, log, signal, progress }: Build, goroot: string): Promise<void> {
    const go = (argv: string[], env: Record<string, string> = {}): Promise<string> =>
        run(join(goroot, "bin/go"), argv, {
            log,
            signal,
            cwd: join(goroot, "src"),
            env: { ...DEFAULTS, GOROOT: goroot, GOCACHE: join(work, "cache"), ...env },
        });
    const compile = ["build", "-trimpath", "-buildvcs=false", "-pgo=off", "-gcflags=all=-dwarf=false"];
    const flags = [...compile, `-ldflags=-s -w -X=runtime.godebugDefault=${IN_GOROOT}`, "-o"];
    progress("compiling Go's tools");
    for (const [folder, names] of Object.entries({ bin: ["go", "gofmt"], [TOOLS]: ["compile", "link", "asm"] })) {
        await go([...flags, join(work, "programs", folder, sep), ...names.map(name => `cmd/${name}`)]);
        await addHostFiles(root, join(work, "programs", folder), `${GOROOT}/${folder}`, { mode: 0o755 });
    }

    progress("compiling the standard library");
    // with the changed compiler, which leaves out the debug information
    const hostTools = (await go(["env", "GOTOOLDIR"])).trim();
    await go([...flags, join(hostTools, sep), "cmd/compile"], FOR_HOST);
    const packages = (await go(["list", "-deps", ...COMPILED])).split(/\s+/).filter(name => name && name !== "unsafe");
    await go(["install", ...packages], { GODEBUG: IN_GOROOT });

    for (const path of ["VERSION", "pkg/include", "pkg/linux_amd64", "src"])
        await addHostFiles(root, join(goroot, path), `${GOROOT}/${path}`, { skip: /_test\.go$|\.syso$|^testdata$/ });
    root.remove(...["cmd", "internal/trace", "runtime/race"].map(name => `${GOROOT}/src/${name}`));
    // sources for other systems and processors
    const each = (list: string): string => `{{range .${list}}}{{$.Dir}}/{{.}}{{"\\n"}}{{end}}`;
    const ignored = await go(["list", "-e", "-f", each("IgnoredGoFiles") + each("IgnoredOtherFiles"), "std"]);
    for (const file of ignored.split("\n").filter(line => line && !line.includes("netgo_on")))
        root.unlink(`${GOROOT}/${relative(goroot, file).replaceAll(sep, "/")}`);
}
