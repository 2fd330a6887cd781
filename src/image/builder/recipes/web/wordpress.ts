import { join } from "node:path";
import { idsOf } from "../../dpkg/accounts";
import { enableInApache } from "../../dpkg/effects/apache";
import { hashPath } from "../../stage-runner/stage";
import { HUB } from "../../stages/container-image";
import { addHostFiles } from "../../tree/host-files";
import { copyNode } from "../../tree/node";
import { unpack } from "../../tree/tar";
import type { Tree } from "../../tree/tree";
import { INI, installExtension } from "../languages/php";
import { fromDebian, type PlanRecipe } from "../recipe";

const DEBIANS = "/usr/share/wordpress";
const SOURCE = "/usr/src/wordpress";
const THEME = `${SOURCE}/wp-content/themes/twentytwentyfive`;
const CA_BUNDLE = "wp-includes/certificates/ca-bundle.crt";

const FILES = join(HUB, "wordpress");

/** Debian's package is made for a host, so the image takes only its files, and those that it links to in other packages. */
const wordpressIn =
    (command: "apache2-foreground" | "php-fpm"): PlanRecipe =>
    async () => ({
        code: import.meta.filename,
        inputs: [await hashPath(FILES)],
        description: fromDebian(
            "WordPress from Debian 13 (trixie) on Drydock's php image for linux/amd64, with one theme and one language",
        ),
        volumes: ["/var/www/html"],
        entrypoint: ["docker-entrypoint.sh"],
        cmd: [command],
        async run({ root, debs }) {
            const files = unpack((await debs()).flatMap(({ entries }) => entries));
            // these lead to where a container has nothing, or its own
            files.remove(...[".htaccess", "wp-config.php", CA_BUNDLE].map(name => `${DEBIANS}/${name}`));
            copyWithoutLinks(files, DEBIANS, root, SOURCE);
            root.symlink(`${SOURCE}/${CA_BUNDLE}`, "/etc/ssl/certs/ca-certificates.crt");
            removeUnserved(root);
            await addHostFiles(root, join(FILES, "wp-config-docker.php"), `${SOURCE}/wp-config-docker.php`);
            await addHostFiles(root, join(FILES, "docker-entrypoint.sh"), "/usr/local/bin/docker-entrypoint.sh");
            const { uid, gid } = idsOf(root, "www-data");
            root.chown(SOURCE, uid, gid, { recursive: true });

            for (const name of ["mysqli", "opcache", "exif", "zip"]) installExtension(root, name);
            // in the VM, the first page alone takes most of PHP's default of 30 s
            root.write(`${INI}/conf.d/drydock-timeout.ini`, "max_execution_time=600\n");
            if (command !== "php-fpm") for (const name of ["rewrite", "expires"]) enableInApache(root, "mods", name);
        },
    });

export const wordpress = wordpressIn("apache2-foreground");
export const wordpressFpm = wordpressIn("php-fpm");

/** Like `cp -rL`. */
function copyWithoutLinks(source: Tree, from: string, target: Tree, to: string): void {
    const node = source.get(from, true);
    if (!node) throw new Error(`${from} is a link to nothing`);
    if (node.kind !== "folder") return target.put(to, copyNode(node));
    target.mkdir(to);
    for (const name of source.list(from)) copyWithoutLinks(source, `${from}/${name}`, target, `${to}/${name}`);
}

function removeUnserved(root: Tree): void {
    // styles for languages that are written from right to left
    root.remove(`${SOURCE}/readme.html`, `${SOURCE}/**/*-rtl.*css`);
    // the sources of minified files, except one that WordPress asks for by its own name
    for (const path of ["js", "css"].flatMap(ending => root.glob(`${SOURCE}/**/*.min.${ending}`)))
        if (!path.endsWith("/svg-painter.min.js")) root.unlink(path.replace(/\.min(?=\.\w+$)/, ""));
    // 7 of the theme's 8 MB: the pictures of its patterns, and the fonts of its other styles
    root.remove(`${THEME}/assets/images`, `${THEME}/screenshot.png`, `${THEME}/styles`);
    for (const font of root.list(`${THEME}/assets/fonts`))
        if (font !== "manrope" && font !== "fira-code") root.unlink(`${THEME}/assets/fonts/${font}`);
}
