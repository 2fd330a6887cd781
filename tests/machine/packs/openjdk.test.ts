// @tests-packs openjdk
import { describe, expect, test } from "vitest";
import { nativeIfPossible } from "../machine";
import { useGuest } from "../test-guest";
import { describePack } from "./describe-pack";

describePack("openjdk", {
    "openjdk:21": {
        run: `echo 'class A { public static void main(String[] a) { System.out.println(6 * 7); } }' |
docker run --rm -i openjdk:21 sh -c 'cat >A.java && java A.java'`,
        prints: /^42$/,
    },
});

describe("as course materials use it", () => {
    const { sh } = useGuest({ native: nativeIfPossible });

    test("JVMs share libjvm's code, and trust the sandbox's authority", async () => {
        const printed = await sh(`docker run -qi openjdk:21 sh -c 'cat >A.java && java A.java' <<'END'
class A {
    public static void main(String[] a) throws Exception {
        new java.net.URI("https://hub.lab/v2/").toURL().openConnection().connect();
        System.out.println(java.nio.file.Files.readString(java.nio.file.Path.of("/proc/self/smaps")));
    }
}
END`);
        const [, copiedKilobytes] = / r-xp .*libjvm\.so$[^]*?^Anonymous: +(\d+)/m.exec(printed)!;
        expect(Number(copiedKilobytes)).toBeLessThan(100);
    });

    test("openjdk:21 compiles and runs a class", async () => {
        await sh("docker pull -q openjdk:21");
        await sh(
            `mkdir -p /tmp/java; printf 'class Hello { public static void main(String[] a) { System.out.println("from " + System.getProperty("java.vm.name")); } }' >/tmp/java/Hello.java`,
        );
        expect(
            await sh("docker run --rm -v /tmp/java:/src -w /src openjdk:21 sh -c 'javac Hello.java && java Hello'"),
        ).toMatch(/^from OpenJDK/);
    });
});
