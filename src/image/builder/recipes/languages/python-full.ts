/** Adds to the slim python image what Dockerfiles expect of the full one: compilers, headers and common tools. */
import { pythonFullEffects } from "../../dpkg/effects/python-full";
import { installWithout } from "../../dpkg/remove";
import { finish } from "../common";
import { GCC_EXTRAS } from "../left-out";
import { fromDebian, type PlanRecipe } from "../recipe";

export const LEFT_OUT = [...GCC_EXTRAS, "git-man"];

export const pythonFull: PlanRecipe = () => ({
    code: import.meta.filename,
    description: fromDebian("Python with compilers, headers and common tools from Debian 13 (trixie) for linux/amd64"),
    async run({ root, debs }) {
        installWithout(root, await debs(), LEFT_OUT, pythonFullEffects);
        root.remove("/usr/lib/gcc/*/*/lib*san*.a", "/usr/libexec/gcc/*/*/lto1", "/usr/bin/*lto-dump*");
        root.remove(...["libpython3*.a", "libcrypto.a", "libssl.a"].map(name => `/usr/lib/**/${name}`));
        // debian.lab's records of some packages differ, so apt would take them for upgrades. With a priority below
        // 100, what is installed stays.
        root.write("/etc/apt/preferences.d/keep-installed", "Package: *\nPin: origin debian.lab\nPin-Priority: 99\n");
        root.symlink("/usr/bin/python-config", "python3-config");
        finish(root);
    },
});
