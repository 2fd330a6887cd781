/** conda-forge's micromamba, with the user and the entry point that Dockerfiles for its makers' image expect. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { downloadConda } from "../../pins/conda";
import { byDrydock, type PlanRecipe } from "../recipe";

const USER = "mambauser";
const UID = 57439;

export const micromamba: PlanRecipe = ({ lock, version }) => {
    const pin = lock.conda?.find(one => one.name === "micromamba" && one.version === version);
    return {
        code: import.meta.filename,
        inputs: [JSON.stringify([pin])],
        description: byDrydock("micromamba from conda-forge for linux/amd64, on Debian 13 (trixie)"),
        copy: { "_entrypoint.sh": "/usr/local/bin/", condarc: "/etc/conda/" },
        env: {
            ENV_NAME: "base",
            MAMBA_EXE: "/bin/micromamba",
            MAMBA_ROOT_PREFIX: "/opt/conda",
            MAMBA_USER: USER,
            MAMBA_USER_ID: String(UID),
            MAMBA_USER_GID: String(UID),
        },
        user: USER,
        workdir: "/tmp",
        entrypoint: ["/usr/local/bin/_entrypoint.sh"],
        cmd: ["/bin/bash"],
        async run({ root, work, log, signal }) {
            if (!pin) throw new Error(`micromamba ${version} is not pinned. Run \`npm run drydock -- image lock\`.`);
            const [file] = await downloadConda([pin], work, { log, signal });
            const folder = file!.replace(/\.(conda|tar\.bz2)$/, "");
            root.write("/usr/bin/micromamba", await readFile(join(folder, "bin/micromamba")), { mode: 0o755 });
            for (const entry of await readdir(join(folder, "info/licenses"), { recursive: true, withFileTypes: true }))
                if (entry.isFile())
                    root.write(
                        `/usr/share/doc/micromamba/${entry.name}`,
                        await readFile(join(entry.parentPath, entry.name)),
                    );
            root.append("/etc/passwd", `${USER}:x:${UID}:${UID}::/home/${USER}:/bin/bash\n`);
            root.append("/etc/group", `${USER}:x:${UID}:\n`);
            root.mkdir(`/home/${USER}`, { uid: UID, gid: UID });
            // any user may install, as with `docker run --user`
            for (const path of ["/opt/conda", "/opt/conda/conda-meta"]) root.mkdir(path, { mode: 0o777 });
        },
    };
};
