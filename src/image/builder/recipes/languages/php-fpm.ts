import { join } from "node:path";
import { idsOf } from "../../dpkg/accounts";
import { PHP, phpEffects } from "../../dpkg/effects/php";
import { installWithout } from "../../dpkg/remove";
import { hashPath } from "../../stage-runner/stage";
import { HUB } from "../../stages/container-image";
import { addHostFiles } from "../../tree/host-files";
import { unpack } from "../../tree/tar";
import { finish } from "../common";
import { HOST_TOOLS } from "../left-out";
import { configurePhp, phpVariables } from "./php";
import { addProcps } from "../procps";
import { fromDebian, type PlanRecipe } from "../recipe";

/** The package of FPM sets up a service of the host, so the image takes only its program. */
export const LEFT_OUT = [...HOST_TOOLS, `php${PHP}-fpm`, "systemd-standalone-tmpfiles"];

const PROGRAM = `/usr/sbin/php-fpm${PHP}`;
const SCRIPTS = join(HUB, "php/bin");

export const phpFpm: PlanRecipe = async ({ version }) => ({
    code: import.meta.filename,
    inputs: [await hashPath(SCRIPTS)],
    description: fromDebian("PHP-FPM from Debian 13 (trixie) for linux/amd64, laid out as containers expect it"),
    copy: { etc: "/usr/local/etc", "php-fpm": "/usr/local/sbin/" },
    env: phpVariables(version!),
    workdir: "/var/www/html",
    ports: [9000],
    // lets requests end, then stops
    stopSignal: "SIGQUIT",
    entrypoint: ["docker-php-entrypoint"],
    cmd: ["php-fpm"],
    async run({ root, debs }) {
        const packages = await debs();
        installWithout(root, packages, LEFT_OUT, phpEffects);
        root.copy(PROGRAM, PROGRAM, unpack(packages.find(({ name }) => name === `php${PHP}-fpm`)!.entries));
        root.remove("/usr/lib/systemd", "/etc/cron.d");
        configurePhp(root, "fpm");
        await addHostFiles(root, SCRIPTS, "/usr/local/bin", { skip: /^a(2|pache)/ });
        // open to all, for `docker run --user`
        root.mkdir("/var/www/html", { ...idsOf(root, "www-data"), mode: 0o1777 });
        addProcps(root);
        finish(root);
    },
});
