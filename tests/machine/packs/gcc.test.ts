// @tests-packs gcc
import { describe, expect, test } from "vitest";
import { nativeIfPossible } from "../machine";
import { useGuest } from "../test-guest";
import { describePack } from "./describe-pack";

describePack("gcc", {
    "gcc:latest": {
        run: `echo 'int main(void) { __builtin_printf("%d", 6 * 7); }' | docker run --rm -i gcc sh -c 'gcc -x c - && ./a.out'`,
        prints: /^42$/,
    },
});

describe("as course materials use it", () => {
    const { sh } = useGuest({ native: nativeIfPossible });

    test("gcc builds what an empty image runs", async () => {
        await sh("docker pull -q gcc");
        await sh(`mkdir -p /tmp/c; cd /tmp/c
printf '#include <stdio.h>\\nint main(void) { puts("small"); return 0; }\\n' >main.c
printf 'FROM gcc AS build\\nCOPY main.c .\\nRUN gcc -static -o /main main.c\\nFROM scratch\\nCOPY --from=build /main /\\nCMD ["/main"]\\n' >Dockerfile
DOCKER_BUILDKIT=0 docker build -q -t small .`);
        expect(await sh("docker run --rm small")).toBe("small");
        await sh("docker rmi small; docker image prune -f");
    });
});
