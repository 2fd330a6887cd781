import type { Tree } from "../../tree/tree";
import { groupId } from "../accounts";
import type { Effects } from "../effect";
import { disableInitScript, disableUnit } from "../services";

/** The folders in /etc/apache2 begin with these, and Debian's records in /var/lib/apache2 are named differently. */
const RECORDS = { mods: "module", conf: "conf", sites: "site" } as const;
type Kind = keyof typeof RECORDS;

const DEFAULT_MODULES = (
    "mpm_event authz_host auth_basic access_compat authn_file authz_user alias dir autoindex env mime negotiation " +
    "setenvif filter deflate status reqtimeout"
).split(" ");
const DEFAULT_SETTINGS = ["charset", "localized-error-pages", "other-vhosts-access-log", "security", "serve-cgi-bin"];

/** Like a2enmod, a2enconf and a2ensite. Returns `name` and the modules that it needs. */
export function enableInApache(tree: Tree, kind: Kind, name: string): string[] {
    const files = tree.glob(`/etc/apache2/${kind}-available/${name}.*`);
    if (files.length === 0) throw new Error(`Apache has no ${name} in ${kind}-available`);
    for (const path of files)
        tree.symlink(path.replace("-available/", "-enabled/"), path.replace("/etc/apache2", ".."));
    const needed = files.flatMap(path => /^# Depends:(.*)/m.exec(tree.text(path))?.[1]!.match(/\S+/g) ?? []);
    return [name, ...needed.flatMap(module => enableInApache(tree, kind, module))];
}

/** Also records who enabled it, so that an upgrade keeps an administrator's choice. */
export function enableByScript(tree: Tree, kind: Kind, name: string, by = "maint"): void {
    for (const one of enableInApache(tree, kind, name))
        tree.write(`/var/lib/apache2/${RECORDS[kind]}/enabled_by_${by}/${one}`, "");
}

export const apacheEffects: Effects = {
    apache2(tree) {
        for (const name of DEFAULT_MODULES) enableByScript(tree, "mods", name);
        for (const name of DEFAULT_SETTINGS) enableByScript(tree, "conf", name);
        enableByScript(tree, "sites", "000-default", "admin");
        for (const name of ["error", "access", "other_vhosts_access"])
            tree.write(`/var/log/apache2/${name}.log`, "", { mode: 0o640, gid: groupId(tree, "adm") });
        tree.copy("/usr/share/apache2/default-site/index.html", "/var/www/html/index.html");
        disableUnit(tree, "apache-htcacheclean.service");
        disableInitScript(tree, "apache-htcacheclean");
    },
};
