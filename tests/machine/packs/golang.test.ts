// @tests-packs golang go-modules
import { describe, expect, test } from "vitest";
import { nativeIfPossible } from "../machine";
import { useGuest } from "../test-guest";
import { describePack } from "./describe-pack";

describePack("golang", {
    "golang:1.24": {
        run: "echo 'package main; func main() { println(6 * 7) }' | docker run --rm -i golang:1.24 sh -c 'cat >/tmp/a.go && go run /tmp/a.go'",
        prints: /^42$/,
    },
});

describe("as course materials use it", () => {
    const { sh } = useGuest({ native: nativeIfPossible });

    test("go get takes a module from go.lab, with its public hash", async () => {
        await sh("docker pull -q golang:1.24");
        expect(
            await sh(
                "docker run --rm -w /tmp/web golang:1.24 sh -c 'go mod init web && go get github.com/gorilla/mux && cat go.sum'",
            ),
        ).toContain("mux v1.8.1 h1:TuBL49tXwgrFYWhqrNgrUNEY92u81SPhu7sTdzQEiWY=");
    });
});
