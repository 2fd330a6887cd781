import { installWithout } from "../../dpkg/remove";
import { finish } from "../common";
import { LIBCURL, PERL } from "../left-out";
import { fromDebian, PATH, type PlanRecipe } from "../recipe";

const PREFIX = "/usr/local/apache2";
const TOOLS = "ab htpasswd htdigest htdbm rotatelogs logresolve htcacheclean fcgistarter checkgid".split(" ");

export const LEFT_OUT = [
    // for a2enmod and the like, which belong to Debian's layout of the settings
    ...PERL,
    // for mod_md, which asks a CA for certificates: as large as all the rest
    ...[...LIBCURL, "libjansson4", "libffi8"],
    ...["libgssapi-krb5-2", "libk5crypto3", "libkeyutils1", "libkrb5-3", "libkrb5support0", "libcom-err2"],
    ...["libaprutil1-ldap", "libldap2", "libsasl2-2", "libsasl2-modules-db"],
    "liblua5.4-0",
];

export const httpd: PlanRecipe = ({ version }) => ({
    code: import.meta.filename,
    description: fromDebian(
        "The Apache HTTP Server from Debian 13 (trixie) for linux/amd64, laid out as containers expect it",
    ),
    copy: {
        "conf/": "/usr/local/apache2/conf/",
        "htdocs/": "/usr/local/apache2/htdocs/",
        "bin/": "/usr/local/apache2/bin/",
    },
    env: { HTTPD_PREFIX: "/usr/local/apache2", HTTPD_VERSION: version!, PATH: `/usr/local/apache2/bin:${PATH}` },
    workdir: "/usr/local/apache2",
    ports: [80],
    // lets connections end, then stops
    stopSignal: "SIGWINCH",
    cmd: ["httpd-foreground"],
    async run({ root, debs }) {
        installWithout(root, await debs(), LEFT_OUT);
        root.remove(...["md", "lua", "ldap", "authnz_ldap"].map(name => `/usr/lib/apache2/modules/mod_${name}.so`));
        for (const folder of ["logs", "cgi-bin", "conf/extra", "htdocs"]) root.mkdir(`${PREFIX}/${folder}`);
        root.mkdir("/run/apache2");
        root.symlink(`${PREFIX}/modules`, "/usr/lib/apache2/modules");
        for (const name of ["icons", "error"]) root.symlink(`${PREFIX}/${name}`, `/usr/share/apache2/${name}`);
        for (const name of TOOLS) root.symlink(`${PREFIX}/bin/${name}`, `/usr/bin/${name}`);
        root.symlink(`${PREFIX}/conf/mime.types`, "/etc/mime.types");
        root.symlink("/usr/local/bin/httpd-foreground", `${PREFIX}/bin/httpd-foreground`);
        root.remove("/usr/share/apache2/default-site", "/usr/share/apache2/build", "/etc/apache2");
        root.remove("/usr/lib/systemd", "/usr/share/perl5");
        // each icon is also there as a smaller file
        root.remove("/usr/share/apache2/icons/**/*.svg");
        finish(root);
    },
});
