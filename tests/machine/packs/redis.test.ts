// @tests-packs redis
import { describe, expect, test } from "vitest";
import { nativeIfPossible } from "../machine";
import { useGuest } from "../test-guest";
import { describePack, served } from "./describe-pack";
import { until } from "./until";

describePack("redis", {
    "redis:latest": { run: served("redis", "docker exec server redis-cli incr visits"), prints: /^1$/ },
});

describe("as course materials use it", () => {
    const { sh } = useGuest({ native: nativeIfPossible });

    test("redis: a client in the container and one in another", async () => {
        await sh("docker pull -q redis");
        await sh("docker run -d --name store redis");
        expect(
            await sh(
                `${until("docker exec store redis-cli ping >/dev/null")}; docker exec store redis-cli set course docker`,
            ),
        ).toBe("OK");
        // from another address: protected mode is off, as in every redis container
        expect(
            await sh(
                "docker network create lab >/dev/null; docker network connect lab store; docker run --rm --network lab redis redis-cli -h store get course",
            ),
        ).toBe("docker");
        await sh("docker rm -fv store; docker network rm lab");
    });
});
