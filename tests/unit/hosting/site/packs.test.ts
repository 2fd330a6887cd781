import { describe, expect, test } from "vitest";
import { packsOfLesson } from "../../../../src/authoring/lesson-packs";
import { readLessons } from "../../../../src/authoring/read-lessons";
import { ownLessons } from "../../../../src/cli/build/own-lessons";
import { siteContent } from "../../../../src/cli/commands/site/site-content";
import { fieldsOf } from "../../../../src/image/builder/formats/deb-repository";
import { packs } from "../../../../src/image/builder/packs/list";
import { packageList } from "../../../../src/hosting/site/image/debian-part";
import { packOfImage } from "../../../../src/hosting/site/image/hub-part";
import { withDependencies } from "../../../../src/hosting/site/image/debian-dependencies";
import { reuseOwnCourse } from "../../authoring/cached-course";

reuseOwnCourse();

const ON_REQUEST = [
    "images/conda",
    "compose/flask-postgres",
    "production/monitoring",
    "algorithms/two-phase-commit",
    "projects/ship",
];
const ON_DATA_SYSTEMS = /^(data\/|projects\/pipeline$)/;

const content = (...asked: string[]) => siteContent([], asked, () => undefined);

describe("the packs of a site", () => {
    test("are those that its lessons need, with a part of apt", async () => {
        const { packs, debs, withoutWheels, config } = await content();
        expect(config?.playgrounds).toEqual(["playground/swarm"]);
        expect(packs).toEqual(expect.arrayContaining(["core", "apt", "labstore", "etcd", "redis"]));
        expect(packs).not.toContain("postgres");
        expect(packs).not.toContain("pip");
        expect(packs).not.toContain("kubernetes");
        expect(packs).not.toContain("samples");
        expect(debs).toEqual(expect.arrayContaining(["bc", "less"]));
        expect(debs).not.toContain("gcc");
        expect(withoutWheels).toContain("django");
    });

    test("cover every lesson that it publishes, and the large ones come only with their pack", async () => {
        const { packs, withoutLessons = [], withoutCheckpoints, ownLessons: prebuilt } = await content();
        const lessons = (await ownLessons()).filter(({ steps }) => steps.length > 0);
        const lacking = lessons.filter(lesson => packsOfLesson(lesson).some(name => !packs.includes(name)));
        expect(withoutLessons).toEqual(lacking.map(({ id }) => id));
        expect(lacking).toEqual(
            lessons.filter(
                ({ id, cluster }) => (cluster && !cluster.hosts) || ON_DATA_SYSTEMS.test(id) || ON_REQUEST.includes(id),
            ),
        );
        expect(withoutCheckpoints).toContain("production-monitoring");
        expect(prebuilt).not.toContain("orchestration/swarm");
        expect((await content("kubernetes")).withoutLessons).toEqual(
            lessons.map(({ id }) => id).filter(id => ON_DATA_SYSTEMS.test(id) || ON_REQUEST.includes(id)),
        );
        const whole = await content("kubernetes", "kafka", "cassandra", "spark", "postgres", "prometheus", "conda");
        expect(whole).toMatchObject({ withoutLessons: [], withoutCheckpoints: [], withoutWheels: undefined });
        expect(whole.packs).toContain("pip");
    });

    test.each([[[]], [["postgres"]]])(
        "lack only Python packages that none of its lessons mentions: %j",
        async asked => {
            const { withoutWheels = [], withoutLessons = [] } = await content(...asked);
            expect(withoutLessons.includes("compose/flask-postgres")).toBe(asked.length === 0);
            const named = new RegExp(`\\b(${withoutWheels.join("|").replaceAll("-", "[-_]")})\\b`, "i");
            const idOf = (path: string) =>
                path
                    .replaceAll(/\b\d+-/g, "")
                    .split("/")
                    .slice(1, 3)
                    .join("/");
            const texts = [...(await readLessons())].filter(
                ([path]) => /\/\d/.test(path) && !withoutLessons.includes(idOf(path)),
            );
            expect(texts.length).toBeGreaterThan(100);
            expect(texts.filter(([, text]) => named.test(Buffer.from(text).toString())).map(([path]) => path)).toEqual(
                [],
            );
        },
    );

    test("and those that are asked for, with what they need", async () => {
        expect((await content("wordpress")).packs).toEqual(expect.arrayContaining(["wordpress", "php"]));
        expect(await content("apt", "core")).toMatchObject({ debs: undefined, withoutWheels: undefined });
        expect((await content("kubernetes")).packs).toContain("samples");
        expect((await content("kubernetes")).ownLessons).toEqual(
            expect.arrayContaining(["playground/kubernetes", "orchestration/swarm"]),
        );
        expect((await content("all")).packs).toHaveLength(packs.length);
        await expect(content("postgress")).rejects.toMatchObject({ code: "pack.unknown" });
    });

    test.each([
        ["library/python:3.13-slim", "core"],
        ["library/python:3.13-alpine-like", "alpine-like"],
        ["library/redis:8-alpine-like", "redis"],
        ["wordpress", "wordpress"],
        ["docker/dockerfile:1", "dockerfile"],
        ["bitnami/kafka:3", "added-images"],
    ])("%s is in %s", (ref, pack) => expect(packOfImage(ref)).toBe(pack));
});

test("a Debian package comes with all that it depends on", () => {
    const all = [
        "Package: tool\nPre-Depends: early\nDepends: libc6 (>= 2.38), absent | liba:any (>= 1) | libb, awk\nRecommends: libb",
        "Package: liba\nDepends: tool",
        "Package: libb",
        "Package: early",
        "Package: mawk\nProvides: awk (= 1)",
    ].map(fieldsOf);
    expect([...withDependencies(all, ["tool", "unknown"])].sort()).toEqual(["early", "liba", "mawk", "tool"]);
});

test("a part of apt mentions the missing names that apt-get would read as regular expressions", () => {
    const kept = ["Package: a\nEnhances: b", "Package: bc\n", "Package: less"];
    expect(packageList(kept, ["g++", "gcc", "python3.13"])).toBe(
        "Package: a\nEnhances: b\n\nPackage: bc\nEnhances: g+, python3.13\n\nPackage: less\n",
    );
    expect(packageList(kept, ["gcc"])).toBe("Package: a\nEnhances: b\n\nPackage: bc\n\nPackage: less\n");
});
