import { expect, test } from "vitest";
import { checkKernelConfig } from "../../../../src/image/builder/stages/kernel/kernel-source";

test("options that kconfig applied pass, whether it lists those that are off or not", () => {
    const requested = '# CONFIG_COMMENT=y\nCONFIG_A=y\nCONFIG_B=n\nCONFIG_C=n\nCONFIG_NAME="-v86"\n';
    const resulting = 'CONFIG_A=y\n# CONFIG_B is not set\nCONFIG_NAME="-v86"\nCONFIG_SELECTED=y\n';
    expect(() => checkKernelConfig(requested, resulting)).not.toThrow();
});

test("each option that kconfig dropped, forced or changed is named", () => {
    const requested = "CONFIG_GONE=y\nCONFIG_UNMET=y\nCONFIG_FORCED=n\nCONFIG_SHIFT=16\nCONFIG_FINE=y\n";
    const resulting = "# CONFIG_UNMET is not set\nCONFIG_FORCED=y\nCONFIG_SHIFT=17\nCONFIG_FINE=y\n";
    expect(() => checkKernelConfig(requested, resulting)).toThrow(
        [
            "kernel.config:",
            "  CONFIG_GONE=y (it is not set)",
            "  CONFIG_UNMET=y (it is not set)",
            "  CONFIG_FORCED=n (it is y)",
            "  CONFIG_SHIFT=16 (it is 17)",
        ].join("\n"),
    );
});
