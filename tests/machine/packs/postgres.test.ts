// @tests-packs postgres
import { describe, expect, test } from "vitest";
import { nativeIfPossible } from "../machine";
import { useGuest } from "../test-guest";
import { describePack, served } from "./describe-pack";
import { until } from "./until";

describePack("postgres", {
    "postgres:17": {
        run: served(
            "-e POSTGRES_PASSWORD=secret postgres:17",
            "docker exec -e PGPASSWORD=secret server psql -h 127.0.0.1 -U postgres -tAc 'SELECT 6 * 7'",
        ),
        prints: /^42$/,
    },
});

describe("as course materials use it", () => {
    const { sh } = useGuest({ native: nativeIfPossible });

    test("postgres:17: password, user and database as asked, no initdb at the start", async () => {
        await sh("docker pull -q postgres:17");
        expect(await sh("docker run --rm postgres:17 2>&1 || true")).toContain("POSTGRES_PASSWORD=<password>");
        await sh(
            "docker run -d --name db -e POSTGRES_PASSWORD=secret -e POSTGRES_USER=app -e POSTGRES_DB=shop postgres:17",
        );
        const ready = until(
            "docker exec db psql -qAtU app -d shop -c 'CREATE TABLE IF NOT EXISTS items (name text)' 2>/dev/null",
        );
        expect(
            await sh(
                `${ready}; docker exec db psql -qAtU app -d shop -c "INSERT INTO items VALUES ('tea')" -c 'SELECT name, current_user FROM items'`,
            ),
        ).toBe("tea|app");
        const over = (password: string) =>
            `docker exec -e PGPASSWORD=${password} db sh -c 'psql -qAtU app -h "$(hostname -i)" shop -c "SELECT 1" 2>&1'`;
        expect(await sh(over("secret"))).toBe("1");
        expect(await sh(`${over("wrong")} || true`)).toContain("password authentication failed");
        expect(
            await sh(
                `docker restart -t 20 db >/dev/null; ${until("docker exec db pg_isready -q")}; docker exec db psql -qAtU app -d shop -c 'SELECT name FROM items'`,
            ),
        ).toBe("tea");
    });
});
