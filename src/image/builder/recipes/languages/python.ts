/** python:3.13-slim: Debian's Python in the layout of the image of that name, with a pip that starts fast. */
import { DrydockError } from "../../../../shared/errors";
import { trustOnlySandbox } from "../../dpkg/authorities";
import { pythonEffects } from "../../dpkg/effects/python";
import { installPackages } from "../../dpkg/install";
import { dropPackages } from "../../dpkg/remove";
import { compileModules, modulesIn } from "../../python/compile-tree";
import { pipStartTable } from "../../python/pip-table";
import { withPython } from "../../python/pyodide";
import { contentOf, readZip } from "../../python/zip";
import type { Tree } from "../../tree/tree";
import { addAdduser, finish } from "../common";
import { recordOwnPackage } from "../own-package";
import { fromDebian, type PlanRecipe } from "../recipe";

const MINOR = "3.13";
const LIBRARY = `/usr/lib/python${MINOR}`;
const LOCAL = `/usr/local/lib/python${MINOR}`;
/** As it is in sys.path. */
const PACKAGES = `${LOCAL}/dist-packages`;

export const python: PlanRecipe = ({ version }) => ({
    code: import.meta.filename,
    description: fromDebian("Python and pip from Debian 13 (trixie) for linux/amd64"),
    // The bytecode of a package is written when it is installed, as everywhere: without it each start of a container would
    // compile anew. PYTHONDONTWRITEBYTECODE is not set for the same reason.
    // The sandbox's authority is in the system's store; the library requests brings a store of its own.
    env: { LANG: "C.UTF-8", REQUESTS_CA_BUNDLE: "/etc/ssl/certs/ca-certificates.crt", PYTHON_VERSION: version! },
    cmd: ["python3"],
    async run(build) {
        const { root, files, progress } = build;
        installPackages(root, await build.debs(), pythonEffects);
        trustOnlySandbox(root);
        // Python has its own table of file types, and reading this one too costs each pip 40 M instructions.
        dropPackages(root, ["media-types"]);
        // No program in a container reads these, and pip may install into this system: it is the student's own.
        for (const name of ["test", "idlelib", "turtledemo", "ensurepip", "EXTERNALLY-MANAGED"])
            root.remove(`${LIBRARY}/${name}`);
        addUsualPaths(root);
        addAdduser(root);
        await addPip(root, files);
        root.copy("/_drydock_stand_in.py", `${LIBRARY}/_drydock_stand_in.py`, files);
        root.append(
            `/etc/python${MINOR}/sitecustomize.py`,
            '\nimport os\nif "DRYDOCK_STAND_IN_FOR" in os.environ:\n    import _drydock_stand_in\n',
        );

        // An emulated CPU would take seconds to compile what a container needs at its start.
        progress("compiling bytecode");
        await withPython(MINOR, build, async pyodide => {
            const modules = modulesIn(root, "/usr/lib/python3", LIBRARY, PACKAGES);
            const isPip = (path: string): boolean => path.startsWith(`${PACKAGES}/pip/`);
            await compileModules(
                root,
                modules.filter(path => !isPip(path)),
                pyodide,
            );
            // An install would evaluate the types of some thousand arguments for nobody: 50 M instructions.
            await compileModules(root, modules.filter(isPip), pyodide, { lazyAnnotations: true });
            root.write(
                "/usr/local/libexec/drydock/pip-start",
                await pipStartTable(root, files, build.version!, pyodide),
            );
        });
        finish(root);
    },
});

/** Where scripts and Dockerfiles that were written for the image of this name look. */
function addUsualPaths(root: Tree): void {
    root.symlink("/usr/bin/python", "python3");
    for (const name of ["python", "python3", `python${MINOR}`])
        root.symlink(`/usr/local/bin/${name}`, `/usr/bin/python${MINOR}`);
    for (const name of ["pydoc", "pydoc3", `pydoc${MINOR}`])
        root.symlink(`/usr/local/bin/${name}`, `/usr/bin/pydoc${MINOR}`);
    // Debian calls the folder dist-packages. Dockerfiles copy site-packages, below the version they were written for.
    root.move(PACKAGES, `${LOCAL}/site-packages`);
    root.symlink(PACKAGES, "site-packages");
    for (const minor of [6, 7, 8, 9, 10, 11, 12, 14]) root.symlink(`/usr/local/lib/python3.${minor}`, `python${MINOR}`);
}

async function addPip(root: Tree, files: Tree): Promise<void> {
    const wheel = root.glob("/usr/share/python-wheels/pip-*.whl")[0]!;
    for (const [path, member] of await readZip(root.read(wheel))) root.write(`${PACKAGES}/${path}`, contentOf(member));
    root.remove("/usr/share/python-wheels");
    for (const name of ["_pip_start.py", "_pip_stand_ins.py"]) root.copy(`/pip/${name}`, `${PACKAGES}/${name}`, files);
    root.copy("/pip/__main__.py", `${PACKAGES}/pip/__main__.py`, files);
    for (const name of ["pip", "pip3", `pip${MINOR}`]) root.copy("/pip/pip", `/usr/local/bin/${name}`, files);

    root.copy("/pip/ensurepip", `${LIBRARY}/ensurepip`, files);
    // python3-venv would replace it with one that needs the wheel.
    root.write("/etc/dpkg/dpkg.cfg.d/keep-ensurepip", `path-exclude=${LIBRARY}/ensurepip/__*__.py\n`);

    // With --prefix=/install, Debian's layout is /install/local/bin, which `COPY /install /usr/local` would misplace.
    root.edit(`${PACKAGES}/pip/_internal/locations/_sysconfig.py`, text => {
        const usual = "scheme_name = _infer_prefix()";
        if (!text.includes(usual))
            throw new DrydockError(
                "image.python",
                `pip no longer has the line "${usual}".`,
                "Adapt src/image/builder/recipes/languages/python.ts to the new pip.",
            );
        return text.replaceAll(usual, 'scheme_name = "posix_prefix" if prefix else _infer_prefix()');
    });

    // no-compile: python.lab's wheels bring their bytecode along, and compiling is half of what pip costs an emulated
    // CPU (2,200 of 4,700 M instructions for Flask and flask_restful). Other packages compile at their first import.
    // no-cache-dir: the index is in the page, so a copy of it in a layer gains nothing.
    // pip reads both settings as answers to "compile?" and "keep a cache?", so "no" does what their names say.
    root.copy("/pip/pip.conf", "/etc/pip.conf", files);

    const version = /pip-([^-]+)-/.exec(wheel)![1]!;
    for (const name of ["python3-pip", "py3-pip"]) recordOwnPackage(root, name, version, "python3-venv");
}
