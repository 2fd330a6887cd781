import { fieldsOf } from "../../formats/deb-repository";
import type { Tree } from "../../tree/tree";
import { joinLines } from "../lines";

const STACKS = ["Auth", "Account", "Password", "Session"];
/** Stands in for a primary block without modules. */
const NO_MODULE = "[default=1]\t\t\tpam_permit.so";

/** Like `pam-auth-update --package` with the profile "unix", the only one that is on by default. */
export function configurePam(tree: Tree): void {
    const profile = fieldsOf(tree.text("/usr/share/pam-configs/unix"));
    for (const stack of STACKS) {
        const type = stack.toLowerCase();
        const module = profile.get(`${stack}-Initial`)!.trim();
        const isPrimary = profile.get(`${stack}-Type`) === "Primary";
        // "end" jumps over the one line that denies; a module without options ends with a space
        const line = `${type}\t${module.replace("=end", "=1").replace(/\.so$/, ".so ")}\n`;
        const [primary, additional] = isPrimary ? [line, ""] : [`${type}\t${NO_MODULE}\n`, line];
        const state = [...(isPrimary ? [] : ["Module: null", NO_MODULE]), "Module: unix", module];
        for (const name of type === "session" ? [type, "session-noninteractive"] : [type]) {
            const template = tree.text(`/usr/share/pam/common-${name}`);
            const text = template.replace(/^\$\w+_primary\n/m, primary).replace(/^\$\w+_additional\n/m, additional);
            tree.write(`/etc/pam.d/common-${name}`, text);
            tree.write(`/var/lib/pam/${name}`, joinLines(state));
        }
    }
    tree.write("/var/lib/pam/seen", joinLines(tree.list("/usr/share/pam-configs").reverse()));
}
