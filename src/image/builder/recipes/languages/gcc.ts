import { holdPackages } from "../../dpkg/database";
import { installWithout } from "../../dpkg/remove";
import { finish } from "../common";
import { GCC_EXTRAS } from "../left-out";
import { fromDebian, type PlanRecipe } from "../recipe";

export const LEFT_OUT = [...GCC_EXTRAS, "rpcsvc-proto", "libquadmath0"];

/** The names to remove in each folder. */
const UNUSED = {
    "/usr/lib/gcc/x86_64-linux-gnu/14":
        "lib*san*.a libitm.a libgomp.a libquadmath.a libgcov.a libcaf_single.a plugin finclude",
    "/usr/libexec/gcc/x86_64-linux-gnu/14": "lto1 plugin",
    "/usr/bin": "*lto-dump* *gcov* *gprof* *-gp-* *dwp* *ld.gold gold",
    "/usr/lib/x86_64-linux-gnu": "gprofng",
    "/usr/share": "gcc gdb",
};

export const gcc: PlanRecipe = ({ version }) => ({
    code: import.meta.filename,
    description: fromDebian(
        "The C and C++ compilers of GCC with binutils, make and the libraries' static and shared files from Debian 13 (trixie) for linux/amd64; no link-time optimisation or sanitizers",
    ),
    env: { GCC_VERSION: version! },
    cmd: ["bash"],
    async run({ root, debs }) {
        installWithout(root, await debs(), LEFT_OUT);
        for (const [folder, names] of Object.entries(UNUSED))
            root.remove(...names.split(" ").map(name => `${folder}/${name}`));
        // on debian.lab these need what was left out, so apt would fetch its 39 MB with the next package that anybody installs
        holdPackages(root, /^(gcc|g\+\+|cpp|binutils|libc6-dev|libc-dev-bin|libgcc-|libstdc\+\+-)/);
        finish(root);
    },
});
