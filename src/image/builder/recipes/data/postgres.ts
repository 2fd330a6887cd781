import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { addUser } from "../../dpkg/accounts";
import { postgresEffects } from "../../dpkg/effects/postgres";
import { installWithout } from "../../dpkg/remove";
import { runInGuest } from "../../guest-step/run-in-guest";
import { unpack } from "../../tree/tar";
import { addAdduser, addGosu, finish } from "../common";
import { HOST_TOOLS, PERL } from "../left-out";
import { addProcps } from "../procps";
import { fromDebian, type PlanRecipe } from "../recipe";

const HOME = "/var/lib/postgresql";
const PROGRAMS = "/usr/lib/postgresql/17";
const SHARED = "/usr/share/postgresql/17";
/** A container copies this cluster at its first start, because initdb takes an emulated CPU a minute. */
const CLUSTER = `${SHARED}/cluster`;

export const LEFT_OUT = [
    // Debian's tools for several clusters on one host, which are in Perl
    ...["postgresql-common", "postgresql-common-dev", "postgresql-client-common"],
    ...[...PERL, "libjson-perl", "libipc-run-perl", "libio-pty-perl"],
    ...[...HOST_TOOLS, "locales", "libc-l10n", "openssl", "ssl-cert"],
    // the JIT compiler, three times the size of the database
    ...["libllvm19", "libz3-4"],
    ...["libxslt1.1", "libgcrypt20", "libgpg-error0"],
];

const SETTINGS = `
# for a container in a small machine: open to its network (who may enter: pg_hba.conf), little memory, no JIT
listen_addresses = '*'
unix_socket_directories = '/run/postgresql'
shared_buffers = 32MB
huge_pages = off
jit = off
`;

/** The official image sorts text by this locale. localedef takes Debian's sources, which the image then drops. */
const LOCALE = "/usr/lib/locale/en_US.utf8";
const LOCALEDEF = `localedef --no-archive -i en_US -f UTF-8 ${LOCALE}`;

/** The write-ahead log has small segments, since each container gets its own copy. */
const INITDB =
    `setpriv --reuid=postgres --regid=postgres --init-groups ${PROGRAMS}/bin/initdb --pgdata=${CLUSTER} ` +
    "--username=postgres --locale=en_US.utf8 --encoding=UTF8 --wal-segsize=1 --no-sync";

export const postgres: PlanRecipe = inputs => ({
    code: import.meta.filename,
    description: fromDebian(
        "PostgreSQL from Debian 13 (trixie) for linux/amd64 with a database cluster made in advance, without compilation of queries (JIT)",
    ),
    copy: { "docker-entrypoint.sh": "/usr/local/bin/" },
    env: {
        PATH: "/usr/local/sbin:/usr/local/bin:/usr/lib/postgresql/17/bin:/usr/sbin:/usr/bin:/sbin:/bin",
        LANG: "en_US.utf8",
        PG_MAJOR: "17",
        PG_VERSION: inputs.version!,
        PGDATA: "/var/lib/postgresql/data",
    },
    volumes: ["/var/lib/postgresql/data"],
    ports: [5432],
    // fast shutdown: clients are sent away, what was committed is kept
    stopSignal: "SIGINT",
    entrypoint: ["docker-entrypoint.sh"],
    cmd: ["postgres"],
    needs: [inputs.icu],
    async run(build) {
        const { root, debs } = build;
        // the number that volumes and settings made for containers count on
        const user = addUser(root, "postgres", {
            system: true,
            id: 999,
            home: HOME,
            shell: "/bin/bash",
        });
        const packages = await debs();
        installWithout(root, packages, LEFT_OUT, postgresEffects);
        const icu = await readFile(join(inputs.icu.folder, "libicudata.so"));
        root.write(root.glob("/usr/lib/x86_64-linux-gnu/libicudata.so.*.*")[0]!, icu);
        root.remove(...["bitcode", "llvmjit*", "pgxs", "pgxml.so"].map(name => `${PROGRAMS}/lib/${name}`));
        root.remove(
            `${SHARED}/extension/xml2*`,
            `${SHARED}/man`,
            "/usr/share/perl5",
            "/usr/lib/systemd",
            "/usr/include",
        );

        // open to all, for `docker run --user`
        for (const folder of [HOME, `${HOME}/data`]) root.mkdir(folder, { ...user, mode: 0o1777 });
        root.mkdir("/run/postgresql", { ...user, mode: 0o3777 });
        root.mkdir(CLUSTER, { ...user, mode: 0o700 });
        root.mkdir("/docker-entrypoint-initdb.d");
        root.append(`${SHARED}/postgresql.conf.sample`, SETTINGS);
        root.symlink("/usr/share/postgresql/postgresql.conf.sample", "17/postgresql.conf.sample");
        const locales = packages.find(({ name }) => name === "locales")!;
        root.copy("/usr/share/i18n", "/usr/share/i18n", unpack(locales.entries));
        const step = { script: `${LOCALEDEF}\n${INITDB}\nchmod -R a+rX ${CLUSTER}`, outputs: [LOCALE, CLUSTER] };
        await runInGuest(inputs, build, step);
        root.remove("/usr/share/i18n");
        // the package's own lost their modules with /usr/share/perl5
        addAdduser(root);
        addProcps(root);
        addGosu(root);
        finish(root);
    },
});
