import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { linkHashes } from "../../dpkg/authorities";
import { readDeb } from "../../formats/deb-file";
import { copyFiles } from "../../hub/copy";
import { STUBS } from "../../hub/missing-commands";
import { readTar, unpack } from "../../tree/tar";
import { Tree } from "../../tree/tree";
import { ADDUSER } from "../common";
import { fromDebian, type PlanRecipe } from "../recipe";

const AUTHORITY = "/usr/local/share/ca-certificates/drydock.crt";

/** The stand-ins for Alpine remove these from PATH. Hard links keep them for `apk`, at no cost in size. */
const KEPT_FOR_APK = {
    "/usr/bin": ["bash", "apt", "apt-cache", "apt-get", "apt-mark"],
    "/usr/sbin": ["useradd", "userdel", "usermod", "groupadd", "groupdel", "groupmod"],
};

/** Debian 13's image lacks them, but other releases and many images built on it have them. See `keepAdduser`. */
const KEPT_PACKAGES = ["adduser", "procps", "libproc2-0"];

export const debian: PlanRecipe = inputs => {
    const { base, trust } = inputs;
    const kept = Object.fromEntries(KEPT_PACKAGES.map(name => [name, inputs.lock.debian.guest[name]!]));
    return {
        code: import.meta.filename,
        description: fromDebian("Debian 13 (trixie) for linux/amd64, the smallest system without documentation"),
        // For uv, which Dockerfiles copy into any image. It has its own list of CAs, and no key in /etc/uv/uv.toml changes that for
        // all of its releases. Its list of Pythons to download is replaced by one whose addresses say why there are none.
        env: {
            SSL_CERT_FILE: "/etc/ssl/certs/ca-certificates.crt",
            UV_PYTHON_DOWNLOADS_JSON_URL: "http://python.lab/uv/pythons.json",
        },
        cmd: ["bash"],
        needs: [base, trust],
        inputs: [JSON.stringify(kept)],
        async run({ root, files }) {
            unpack(readTar(await readFile(join(base.folder, "root.tar"))), root);
            copyFiles({ files, root }, { files: "/" });
            addAuthority(root, await readFile(join(trust.folder, "ca.crt")));
            // packages whose programs have alternatives make links to manuals there, and fail without the folders
            for (const section of [1, 5, 7, 8]) root.mkdir(`/usr/share/man/man${section}`);
            // `docker cp` of Debian's Docker 28.5 fails if a mount lies behind an absolute link, as Docker's own socket does
            root.symlink("/var/run", "../run");
            root.symlink("/var/lock", "../run/lock");
            root.mkdir(STUBS);
            for (const [folder, names] of Object.entries(KEPT_FOR_APK))
                for (const name of names) root.hardLink(`/usr/lib/drydock/debian/${name}`, `${folder}/${name}`);
            const debs = new Tree();
            for (const file of await (await inputs.debian()).files(kept)) unpack((await readDeb(file)).entries, debs);
            keepAdduser(root, debs);
            keepProcps(root, debs);
        },
    };
};

/** The CA behind every https address of the sandbox: where curl and OpenSSL look, and where update-ca-certificates finds it later. */
function addAuthority(root: Tree, certificate: Buffer): void {
    root.write(AUTHORITY, certificate);
    root.write("/etc/ssl/certs/ca-certificates.crt", certificate);
    root.symlink("/etc/ssl/certs/drydock.pem", AUTHORITY);
    linkHashes(root);
}

/** The files are outside PATH and unknown to dpkg, so apt can still install the package. An image or a stand-in links to them. */
function keepAdduser(root: Tree, deb: Tree): void {
    root.copy("/usr/share/perl5/Debian", `${ADDUSER}/Debian`, deb);
    root.copy("/usr/share/doc/adduser/copyright", `${ADDUSER}/copyright`, deb);
    for (const name of ["adduser", "deluser"]) {
        root.copy(`/etc/${name}.conf`, `${ADDUSER}/${name}.conf`, deb);
        root.copy(`/usr/sbin/${name}`, `${ADDUSER}/${name}`, deb);
        root.edit(`${ADDUSER}/${name}`, text =>
            text
                .replace(/^#!.*/, line => `${line} -I${ADDUSER}`)
                .replace(
                    /@defaults = (\(.*\.conf"\));/,
                    (_, paths: string) => `@defaults = map { -e $_ ? $_ : s{^/etc}{${ADDUSER}}r } ${paths};`,
                ),
        );
    }
}

/** For the stand-ins for Ubuntu, whose image has them. */
function keepProcps(root: Tree, debs: Tree): void {
    const folder = "/usr/lib/drydock/procps";
    for (const name of ["free", "kill", "pgrep", "pmap", "ps", "top", "uptime", "vmstat"])
        root.copy(`/usr/bin/${name}`, `${folder}/${name}`, debs);
    root.copy(debs.resolve("/usr/lib/x86_64-linux-gnu/libproc2.so.0"), `${folder}/libproc2.so.0`, debs);
    root.copy("/usr/share/doc/procps/copyright", `${folder}/copyright`, debs);
}
