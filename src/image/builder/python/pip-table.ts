import type { Tree } from "../tree/tree";
import type { Python } from "./pyodide";

const SCRIPTS = ["as_guest.py", "prepare.py"];
const TABLE = "/tmp/pip-start";

/**
 * The table that _pip_start.py reads, from a trial install with the pip and the standard library of `root`. `files` is
 * vm-images/hub/python, and `version` that of the image's Python, such as "3.13.5". `python` is of no use afterwards.
 */
export async function pipStartTable(root: Tree, files: Tree, version: string, python: Python): Promise<Buffer> {
    const folders = [`/usr/lib/python${python.version}`, `/usr/local/lib/python${python.version}/dist-packages`];
    const paths = [
        ...folders.flatMap(folder => [...root.walk(folder)].map(([path]) => path)),
        ...["os-release", "debian_version", "pip.conf", "ssl/certs/ca-certificates.crt"].map(name => `/etc/${name}`),
        // pip reads its ELF header to decide which wheels fit.
        "/usr/bin/python3",
    ].filter(path => root.get(path, true)?.kind === "file");
    const table = await python.run({
        files: new Map([
            ...paths.map(path => [path, root.read(path)] as const),
            ...SCRIPTS.map(name => [`/pip/${name}`, files.read(`/pip/${name}`)] as const),
        ]),
        argv: ["/pip/as_guest.py", version, "/pip/prepare.py", TABLE],
        output: TABLE,
    });
    return Buffer.from(table);
}
