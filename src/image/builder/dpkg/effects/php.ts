/** The scripts copy PHP's settings with ucf. No image keeps that package, so its records are not written. */
import { posix } from "node:path";
import type { Tree } from "../../tree/tree";
import { idsOf } from "../accounts";
import { installAlternative } from "../alternatives";
import { DATABASE } from "../database";
import { nothing, type Effects, type Script } from "../effect";
import { enableByScript } from "./apache";

export const PHP = "8.4";
const SETTINGS = `/etc/php/${PHP}`;
const EXTENSION_PACKAGES = "bcmath bz2 common curl mbstring mysql opcache pgsql readline soap sqlite3 xml zip".split(
    " ",
);

/** Like `phpenmod` for all extensions, in every SAPI (cli, apache2) that has its settings. */
function enableExtensions(tree: Tree): void {
    const sapis = tree.list(SETTINGS).filter(sapi => tree.has(`${SETTINGS}/${sapi}/php.ini`));
    for (const path of tree.glob(`${SETTINGS}/mods-available/*.ini`)) {
        const name = posix.basename(path, ".ini");
        const priority = /^; priority=(\d+)/m.exec(tree.text(path))?.[1] ?? "20";
        tree.write(`/var/lib/php/modules/${PHP}/registry/${name}`, "");
        for (const sapi of sapis) {
            tree.symlink(`${SETTINGS}/${sapi}/conf.d/${priority}-${name}.ini`, path);
            tree.write(`/var/lib/php/modules/${PHP}/${sapi}/enabled_by_maint/${name}`, "");
        }
    }
}

const extensions: Script = (tree, { name }) => {
    for (const path of tree.glob(`/usr/share/${name}/*/*.ini`))
        tree.copy(path, `${SETTINGS}/mods-available/${posix.basename(path)}`);
    enableExtensions(tree);
};

function addSapi(tree: Tree, sapi: string, template: string): void {
    tree.copy(`/usr/lib/php/${PHP}/${template}`, `${SETTINGS}/${sapi}/php.ini`);
    enableExtensions(tree);
}

export const phpEffects: Effects = {
    ...Object.fromEntries(EXTENSION_PACKAGES.map(name => [`php${PHP}-${name}`, extensions])),
    "php-common"(tree) {
        tree.chmod("/var/lib/php/sessions", 0o1733);
        tree.append(`${DATABASE}/statoverride`, "root root 1733 /var/lib/php/sessions\n");
    },
    [`php${PHP}-cli`](tree) {
        for (const name of ["php", "phar", "phar.phar"]) {
            const pages = "/usr/share/man/man1";
            const page = { name: `${name}.1.gz`, link: `${pages}/${name}.1.gz`, path: `${pages}/${name}${PHP}.1.gz` };
            const [link, priority] = [`/usr/bin/${name}`, Number(PHP.replace(".", ""))];
            installAlternative(tree, { name, link, path: link + PHP, priority, slaves: [page] });
        }
        addSapi(tree, "cli", "php.ini-production.cli");
    },
    [`libapache2-mod-php${PHP}`](tree) {
        addSapi(tree, "apache2", "php.ini-production");
        // PHP is not thread-safe
        tree.remove("/etc/apache2/mods-enabled/mpm_event.*");
        const records = "/var/lib/apache2/module";
        tree.move(`${records}/enabled_by_maint/mpm_event`, `${records}/disabled_by_maint/mpm_event`);
        enableByScript(tree, "mods", `php${PHP}`);
        // apache2ctl creates these when the script has it test the settings
        for (const folder of ["/run/apache2/socks", "/run/lock/apache2"])
            tree.mkdir(folder, { uid: idsOf(tree, "www-data").uid });
    },
    adminer: nothing,
};
