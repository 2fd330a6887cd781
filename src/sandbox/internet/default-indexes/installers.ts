/** Scripts in place of the installers that people pipe into a shell. They install from the sandbox's indexes. */
import { unzipSync } from "fflate";
import { versionOf } from "../package-indexes/python-index";
import { refusal, type Call, type Handler } from "./call";
import { filesOf } from "./pypi";

const uvScript = (origin: string, version: string): string => `#!/bin/sh
# Drydock's script, not uv's own: it takes the programs from uv's wheel in this sandbox.
set -eu
folder=\${UV_INSTALL_DIR:-\${UV_UNMANAGED_INSTALL:-\${XDG_BIN_HOME:-$HOME/.local/bin}}}
mkdir -p "$folder"
for program in uv uvx; do
    address="${origin}/uv/programs/$program?version=${version}"
    if command -v curl >/dev/null; then curl -fsS -o "$folder/$program" "$address"; else wget -q -O "$folder/$program" "$address"; fi
    chmod 755 "$folder/$program"
done
installed=$("$folder/uv" --version)
case "${version}" in "" | "$(echo "$installed" | cut -d' ' -f2)") ;; *) echo "uv ${version} is not in this sandbox." >&2 ;; esac
echo "export PATH=\\"$folder:\\$PATH\\"" >"$folder/env"
if [ -z "\${UV_UNMANAGED_INSTALL-}\${UV_NO_MODIFY_PATH-}" ]; then
    for file in "$HOME/.profile" "$HOME/.bashrc"; do echo ". \\"$folder/env\\"" >>"$file"; done
fi
echo "Installed $installed in $folder. To add that to PATH, run: . $folder/env"
`;

const POETRY_SCRIPT = `# Drydock's script, not Poetry's own: it installs Poetry with pip, in a virtual environment of its own.
import argparse, os, pathlib, subprocess, sys

parser = argparse.ArgumentParser()
parser.add_argument("--version", default=os.environ.get("POETRY_VERSION"))
version = parser.parse_known_args()[0].version
home = os.environ.get("POETRY_HOME")
venv = pathlib.Path(home or "~/.local/share/pypoetry", "venv").expanduser()
link = pathlib.Path(home or "~/.local", "bin/poetry").expanduser()
for command in [sys.executable, "-m", "venv", venv], [venv / "bin/pip", "install", "-q", f"poetry=={version}" if version else "poetry"]:
    if subprocess.call(command):
        sys.exit(1)
link.parent.mkdir(parents=True, exist_ok=True)
link.unlink(missing_ok=True)
link.symlink_to(venv / "bin/poetry")
print(f"Installed Poetry as {link}. Add {link.parent} to PATH.")
`;

const PNPM_SCRIPT = `#!/bin/sh
echo "pnpm's standalone program is not in this sandbox. In a node image, run: npm install -g pnpm" >&2
exit 1
`;

export const installer: Handler = call => {
    const { hostname, origin, pathname } = call.url;
    if (hostname === "install.python-poetry.org" && pathname === "/") return script(POETRY_SCRIPT);
    if (hostname === "get.pnpm.io" && pathname === "/install.sh") return script(PNPM_SCRIPT);
    if (hostname !== "astral.sh") return undefined;
    const [isScript, version = ""] = /^\/uv\/(?:(\d[\d.]*)\/)?install\.sh$/.exec(pathname) ?? [];
    if (isScript) return script(uvScript(origin, version));
    const program = /^\/uv\/programs\/(uvx?)$/.exec(pathname)?.[1];
    return program ? uvProgram(call, program) : undefined;
};

const script = async (text: string): Promise<Response> =>
    new Response(text, { headers: { "Content-Type": "text/plain; charset=utf-8" } });

const byNumber = new Intl.Collator("en", { numeric: true });

/** Of the version that was asked for, or else of the newest. */
async function uvProgram(call: Call, program: string): Promise<Response> {
    const files = await filesOf(call, "uv");
    if (files instanceof Response) return files;
    const { searchParams } = call.url;
    const wheels = files
        .filter(({ filename }) => /manylinux.*x86_64\.whl$/.test(filename))
        .sort((a, b) => byNumber.compare(a.filename, b.filename));
    const wheel = wheels.find(({ filename }) => versionOf(filename) === searchParams.get("version")) ?? wheels.at(-1);
    if (!wheel) return refusal("uv is not in this sandbox.");
    const [asked, answered] = [searchParams.get("version"), versionOf(wheel.filename)];
    if (asked && asked !== answered)
        call.tell({ kind: "package-stand-in", standIn: { asked: `uv==${asked}`, answered: `uv==${answered}` } });
    const response = await call.ask(wheel.url);
    if (!response.ok) return response;
    const filter = ({ name }: { name: string }) => name.endsWith(`.data/scripts/${program}`);
    const [bytes] = Object.values(unzipSync(new Uint8Array(await response.arrayBuffer()), { filter }));
    return bytes ? new Response(bytes as Uint8Array<ArrayBuffer>) : refusal(`${wheel.filename} has no ${program}.`);
}
