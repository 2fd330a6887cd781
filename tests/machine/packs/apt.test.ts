// @tests-packs apt
import { expect, test } from "vitest";
import { useGuest } from "../test-guest";

const { sh } = useGuest({ native: false });

test("apt-get installs a package in the VM", async () => {
    expect(await sh("apt-get update && apt-get install -y bzip2 && echo hello | bzip2 | bunzip2")).toMatch(
        /Setting up bzip2[^]*\nhello$/,
    );
});
