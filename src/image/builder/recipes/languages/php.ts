import { idsOf } from "../../dpkg/accounts";
import { apacheEffects, enableInApache } from "../../dpkg/effects/apache";
import { PHP, phpEffects } from "../../dpkg/effects/php";
import { installWithout } from "../../dpkg/remove";
import type { Tree } from "../../tree/tree";
import { finish } from "../common";
import { HOST_TOOLS, PERL } from "../left-out";
import { addProcps } from "../procps";
import { fromDebian, type PlanRecipe } from "../recipe";

/** a2enmod and the like are in Perl; the image's bin/a2 stands in for them. */
export const LEFT_OUT = [...PERL, ...HOST_TOOLS, "libjansson4"];

export const INI = "/usr/local/etc/php";
/** Extensions wait here for docker-php-ext-install, so that naming one in php.ini without it fails, as it does elsewhere. */
const UNINSTALLED = "/usr/lib/php/uninstalled";
/** The extensions that are compiled into PHP elsewhere, each after those that it builds on. */
const BUILT_IN = (
    "mysqlnd pdo ctype curl dom fileinfo ftp iconv mbstring pdo_sqlite phar posix readline simplexml sqlite3 tokenizer " +
    "xml xmlreader xmlwriter"
).split(" ");

const HANDLER = `<FilesMatch \\.php$>
    SetHandler application/x-httpd-php
</FilesMatch>
DirectoryIndex disabled
DirectoryIndex index.php index.html
<Directory /var/www/>
    Options -Indexes
    AllowOverride All
</Directory>
`;

/** For a small machine: Debian starts five servers. */
const SERVERS = { StartServers: 2, MinSpareServers: 2, MaxSpareServers: 4, MaxRequestWorkers: 20 };
const LOGS = { access: "/dev/stdout", other_vhosts_access: "/dev/stdout", error: "/dev/stderr" };

export const phpVariables = (version: string): Record<string, string> => ({
    PHP_VERSION: version,
    PHP_INI_DIR: INI,
    PHP_INI_SCAN_DIR: `${INI}/conf.d`,
    PHPRC: INI,
});

export const php: PlanRecipe = ({ version }) => ({
    code: import.meta.filename,
    description: fromDebian(
        "PHP in the Apache HTTP Server from Debian 13 (trixie) for linux/amd64, laid out as containers expect it",
    ),
    copy: { "bin/": "/usr/local/bin/" },
    env: {
        ...phpVariables(version!),
        APACHE_CONFDIR: "/etc/apache2",
        APACHE_ENVVARS: "/etc/apache2/envvars",
    },
    workdir: "/var/www/html",
    ports: [80],
    // lets connections end, then stops
    stopSignal: "SIGWINCH",
    entrypoint: ["docker-php-entrypoint"],
    cmd: ["apache2-foreground"],
    async run({ root, debs }) {
        installWithout(root, await debs(), LEFT_OUT, { ...apacheEffects, ...phpEffects });
        root.remove("/usr/lib/systemd", "/etc/cron.d", "/usr/share/perl5");
        configurePhp(root, "apache2");
        configureApache(root);
        addProcps(root);
        finish(root);
    },
});

/** It is named after the date of PHP's API. */
const extensionFolder = (root: Tree): string => root.glob("/usr/lib/php/20*")[0]!;

/** Does what docker-php-ext-install does. */
export function installExtension(root: Tree, name: string): void {
    const file = `${UNINSTALLED}/${name}.so`;
    if (root.has(file)) root.symlink(`${extensionFolder(root)}/${name}.so`, file);
    const directive = name === "opcache" ? "zend_extension" : "extension";
    root.write(`${INI}/conf.d/docker-php-ext-${name}.ini`, `${directive}=${name}\n`);
}

/** Debian has settings for each SAPI (cli, apache2, fpm), and containers have one place for all. */
export function configurePhp(root: Tree, server: "apache2" | "fpm"): void {
    for (const name of ["php.ini-development", "php.ini-production"])
        root.copy(`/usr/lib/php/${PHP}/${name}`, `${INI}/${name}`);
    root.remove("/etc/php", `/usr/lib/php/${PHP}`, "/usr/share/php*", "/var/lib/php/modules");
    for (const sapi of ["cli", server])
        for (const name of ["conf.d", "php.ini"]) root.symlink(`/etc/php/${PHP}/${sapi}/${name}`, `${INI}/${name}`);
    BUILT_IN.forEach((name, index) => {
        // others build on xml too
        const number = name === "xml" ? 11 : 10 + index;
        root.write(`${INI}/conf.d/${number}-${name}.ini`, `extension=${name}\n`);
    });
    const folder = extensionFolder(root);
    for (const file of root.list(folder))
        if (![...BUILT_IN, "opcache"].some(name => file === `${name}.so`))
            root.move(`${folder}/${file}`, `${UNINSTALLED}/${file}`);
    // As in the official image, whose PHP is not Debian's: apt's extensions would install, and never be loaded.
    root.write("/etc/apt/preferences.d/no-debian-php", "Package: php*\nPin: release *\nPin-Priority: -1\n");
    // where scripts written for the image of this name look for it
    root.symlink("/usr/local/bin/php", `/usr/bin/php${PHP}`);
}

function configureApache(root: Tree): void {
    root.remove("/usr/lib/apache2/modules/mod_md.so", "/usr/sbin/a2query", "/var/www/html/*");
    // so that `docker run -e APACHE_RUN_USER=...` counts
    root.edit("/etc/apache2/envvars", text => text.replace(/^export (\w+)=(.*)$/gm, 'export $1="$${$1:-$2}"'));
    root.unlink(`/etc/apache2/mods-enabled/php${PHP}.conf`);
    root.write("/etc/apache2/conf-available/docker-php.conf", HANDLER);
    enableInApache(root, "conf", "docker-php");
    for (const [name, count] of Object.entries(SERVERS))
        root.edit("/etc/apache2/mods-available/mpm_prefork.conf", text =>
            text.replace(new RegExp(`(?<=^${name}\\s+)\\d+`, "m"), String(count)),
        );
    for (const [name, stream] of Object.entries(LOGS)) root.symlink(`/var/log/apache2/${name}.log`, stream);
    // open to all, for `docker run --user`
    for (const folder of [
        "/var/www/html",
        "/var/log/apache2",
        "/run/apache2",
        "/run/apache2/socks",
        "/run/lock/apache2",
    ])
        root.mkdir(folder, { ...idsOf(root, "www-data"), mode: 0o1777 });
    for (const name of ["a2enmod", "a2dismod", "a2ensite", "a2dissite", "a2enconf", "a2disconf"])
        root.symlink(`/usr/sbin/${name}`, "/usr/local/bin/a2");
}
