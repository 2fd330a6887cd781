import { addUser } from "../../dpkg/accounts";
import { PHP, phpEffects } from "../../dpkg/effects/php";
import { installWithout } from "../../dpkg/remove";
import { finish } from "../common";
import { HOST_TOOLS, LIBCURL, PERL } from "../left-out";
import { byDrydock, fromDebian, type PlanRecipe } from "../recipe";

/** Debian runs Adminer in Apache, but PHP's own server is enough. */
export const LEFT_OUT = [
    ...["apache2-bin", `libapache2-mod-php${PHP}`, "libapache2-mod-php"],
    ...["libaprutil1-dbd-sqlite3", "libaprutil1-ldap", "libaprutil1t64", "libapr1t64"],
    ...["libjansson4", "liblua5.4-0", "libnghttp2-14", "libbrotli1"],
    ...[...PERL, ...HOST_TOOLS, ...LIBCURL],
];

export const adminer: PlanRecipe = ({ version }) => ({
    code: import.meta.filename,
    description: fromDebian(
        "Adminer with PHP from Debian 13 (trixie) for linux/amd64, for MariaDB, MySQL, PostgreSQL and SQLite",
    ),
    copy: { "entrypoint.sh": "/usr/local/bin/", "index.php": "/var/www/html/" },
    // answers several requests at a time
    env: { ADMINER_VERSION: version!, PHP_CLI_SERVER_WORKERS: "2" },
    user: "adminer",
    workdir: "/var/www/html",
    ports: [8080],
    entrypoint: ["entrypoint.sh"],
    cmd: ["php", "-S", "[::]:8080", "-t", "/var/www/html"],
    async run({ root, debs }) {
        installWithout(root, await debs(), LEFT_OUT, phpEffects);
        root.remove("/etc/apache2", "/etc/cron.d", "/usr/lib/systemd", "/usr/share/perl5", `/usr/share/php${PHP}*`);
        // one file has all of it; the others are its sources
        for (const name of root.list("/usr/share/adminer"))
            if (name !== "adminer.php") root.unlink(`/usr/share/adminer/${name}`);
        // Adminer needs neither, and fileinfo's table of file types alone is 8 MB
        for (const name of ["fileinfo", "opcache"])
            root.remove(`/etc/php/${PHP}/cli/conf.d/*-${name}.ini`, `/usr/lib/php/*/${name}.so`);
        addUser(root, "adminer", { id: 1000, home: "/var/www", shell: "/usr/sbin/nologin" });
        root.mkdir("/var/www/html");
        finish(root);
    },
});

export const likePhpMyAdmin: PlanRecipe = () => ({
    code: import.meta.filename,
    description: byDrydock(
        "Adminer with the port and the settings of phpMyAdmin's image, whose place it takes in compose files",
    ),
    copy: { "like-phpmyadmin.sh": "/usr/local/bin/" },
    ports: [80],
    entrypoint: ["like-phpmyadmin.sh"],
    cmd: ["php", "-S", "[::]:80", "-t", "/var/www/html"],
});
