/** Ten faults that other LTI tools have had. The fake platform imitates what was reported of each LMS. */
import {
    createLocalJWKSet,
    decodeJwt,
    decodeProtectedHeader,
    jwtVerify,
    type JSONWebKeySet,
    type JWTPayload,
} from "jose";
import { expect, test } from "vitest";
import { CLAIM } from "../../../../src/classroom/lti/names";
import { allStudents } from "../../../../src/classroom/server/data/students";
import { PORTS } from "../../../class/small-site";
import { watchBoard } from "../../../class/students";
import { addLink, enter, launch, pass, submit, visit } from "../../../lti/browser";
import { openClass, START } from "../server/test-class";
import { courseOf, FakeLms, fakeSite, KEY, LEARNER, listed, OTHER_KEY, saying, signedBy } from "./fake-lms";

const keysetOf = async ({ server }: FakeLms): Promise<JSONWebKeySet> =>
    (await (await fetch(`${server.url}lti/jwks`)).json()) as JSONWebKeySet;

const fieldOf = (lms: FakeLms, path: string, name: string): string =>
    new URLSearchParams(lms.received(path).at(-1)!.body).get(name)!;

async function sendGrade(lms: FakeLms, claims?: JWTPayload): Promise<void> {
    await pass(await lms.enter("Ada", claims), PORTS, "port");
    await expect.poll(() => lms.scores()).toHaveLength(1);
}

// tests/e2e/lti has this in a browser
test("1. a launch needs no cookie, and uses the storage of the authorization endpoint's origin", async () => {
    const lms = await FakeLms.open();
    await lms.register({ issuer: "shared" });
    const body = new URL(lms.start("Ada", { iss: "shared" })).searchParams;
    body.set("iss", "shared");
    body.set("lti_storage_target", "forwarder");
    const login = await visit(`${lms.server.url}lti/login`, { method: "POST", body });
    const confirming = await submit(await visit(login.step.url));
    for (const { step, headers } of [login, confirming]) {
        expect(step).toMatchObject({ place: { frame: "forwarder", origin: lms.origin } });
        expect(headers.has("set-cookie")).toBe(false);
    }
    expect((await submit(confirming, { verifier: login.step.verifier })).status).toBe(200);
});

test("2. kid, alg and use are all sent, and none is required", async () => {
    const lms = await FakeLms.open();
    lms.publish({ kty: "EC" }, ...[OTHER_KEY, KEY].map(key => key.publicKey.export({ format: "jwk" })));
    await enter(lms.start("Ben", {}, { sign: signedBy(KEY.privateKey, {}) }));
    await sendGrade(lms);
    const header = decodeProtectedHeader(fieldOf(lms, "/token", "client_assertion"));
    expect(header).toEqual({ alg: "RS256", typ: "JWT", kid: expect.any(String) });
    lms.server = await lms.server.restart();
    expect((await keysetOf(lms)).keys).toEqual([
        { kty: "RSA", n: expect.any(String), e: "AQAB", kid: header.kid, alg: "RS256", use: "sig" },
    ]);
});

test("3. the token's audience may differ from its URL, and the platform's clock may be ahead", async () => {
    const lms = await FakeLms.open();
    await lms.register({ audience: "urn:example:tokens" });
    const ahead = (seconds: number): JWTPayload => ({ iat: START / 1_000 + seconds, nbf: START / 1_000 + seconds });
    await sendGrade(lms, ahead(55));
    expect(decodeJwt(fieldOf(lms, "/token", "client_assertion"))).toMatchObject({
        aud: "urn:example:tokens",
        sub: "client",
    });
    expect((await launch(lms.start("Ada", ahead(65)))).status).toBe(403);
});

test("4. /scores goes before a line item's query, with the exact media type", async () => {
    const lms = await FakeLms.open();
    await sendGrade(lms, lms.column("/column?type_id=7"));
    const { url, headers } = lms.received("/column/scores")[0]!;
    expect([url.search, headers["content-type"]]).toEqual(["?type_id=7", "application/vnd.ims.lis.v1.score+json"]);
});

test("5. a refused score is shown, and not tried again until the instructor asks", async () => {
    const lms = await FakeLms.open();
    lms.routes["/column/scores"] = ({ body }) => (body.includes("Ada") ? { status: 422, body: "not a student" } : {});
    await sendGrade(lms);
    const refusal = { state: "refused", reason: saying("422 (not a student)") };
    await listed(await lms.enter("Teacher"), refusal);
    lms.server = await lms.server.restart();
    lms.server.clock.now += 3_600_000;
    await pass(await lms.enter("Ben"), PORTS, "port");
    const teacher = await lms.enter("Teacher");
    await listed(teacher, refusal, { state: "sent" });
    expect(lms.scores()).toHaveLength(2);
    const watched = await watchBoard({ ...lms.server, id: teacher.classId });
    expect(watched.board.settings.lms).toEqual({ failedGrades: 1 });
    lms.routes["/column/scores"] = () => ({});
    await teacher.client.call("board/lms/resend", { all: false });
    await listed(teacher, { state: "sent" }, { state: "sent" });
    expect(lms.scores()).toHaveLength(3);
    await expect.poll(() => watched.board.settings.lms).toEqual({ failedGrades: 0 });
});

test("6. each issuer, client, deployment and context has a class of its own", async () => {
    const lms = await FakeLms.open();
    const second = new FakeLms(await fakeSite(), lms.server);
    await second.register();
    await lms.register({ clientId: "other", deployments: ["1"] });
    const starts = [
        lms.start("Ada"),
        second.start("Ada"),
        lms.start("Ada", {}, { client: "other" }),
        lms.start("Ada", { [CLAIM.deployment]: "2" }),
        lms.start("Ada", { [CLAIM.context]: { id: "102" } }),
    ];
    const classes = (await Promise.all([...starts, ...starts].map(enter))).map(one => one.classId);
    expect(new Set(classes).size).toBe(5);
    expect(classes.slice(5)).toEqual(classes.slice(0, 5));
    const unnamed = starts[2]!.replace("client_id=other&", "");
    expect((await launch(unnamed)).text).toContain("did not send its client ID");
    expect((await enter(`${unnamed}&lti_deployment_id=1`)).classId).toBe(classes[2]);
});

test("7. a link in a copied course opens the same lesson in a new class, and grades go to the copy", async () => {
    const lms = await FakeLms.open();
    await addLink(lms.startPicker(), `lesson:${PORTS}`);
    const [link] = decodeJwt(fieldOf(lms, "/linked", "JWT"))[CLAIM.contentItems] as [{ custom: object }];
    const original = await lms.enter("Ada", { [CLAIM.custom]: link.custom });
    const copy = await lms.enter("Ada", {
        [CLAIM.custom]: link.custom,
        [CLAIM.context]: { id: "copy" },
        ...lms.column("/copy"),
    });
    expect(copy.url).toBe(`${lms.server.url}#/${PORTS}`);
    expect(copy.classId).not.toBe(original.classId);
    await pass(copy, PORTS, "port");
    await expect.poll(() => lms.scores("/copy")).toHaveLength(1);
    expect(lms.scores()).toEqual([]);
});

test("8. a roster is read beyond its first 50 members", async () => {
    const lms = await FakeLms.open();
    const members = Array.from({ length: 120 }, (_, id) => ({ user_id: id, roles: LEARNER, name: `Student ${id}` }));
    lms.routes["/members"] = ({ url }) => {
        const from = Number(url.searchParams.get("from"));
        const next = from < 100 ? `,<${lms.origin}/members?with=a,b&from=${from + 50}>; rel="next"` : "";
        const link = `<${url.href}>; rel="current"${next},<${lms.origin}/members>; rel="first"`;
        return { headers: { link }, body: { members: members.slice(from, from + 50) } };
    };
    const teacher = await lms.enter("Teacher", {
        [CLAIM.roster]: { context_memberships_url: `${lms.origin}/members` },
    });
    await expect.poll(async () => (await courseOf(teacher)).roster?.readAt).toBe(START);
    const students = allStudents(lms.server.classes.byId(teacher.classId)!.db);
    expect(students.map(({ name }) => name)).toEqual(members.map(({ name }) => name));
});

test("9. a deep linking response echoes data and includes url", async () => {
    const lms = await FakeLms.open();
    await addLink(lms.startPicker("Teacher", { data: "opaque" }), "part:basics");
    const expected = { issuer: "client", audience: lms.origin, currentDate: new Date(START) };
    const { payload } = await jwtVerify(
        fieldOf(lms, "/linked", "JWT"),
        createLocalJWKSet(await keysetOf(lms)),
        expected,
    );
    expect(payload).toMatchObject({
        "https://purl.imsglobal.org/spec/lti-dl/claim/data": "opaque",
        [CLAIM.deployment]: "1",
        [CLAIM.contentItems]: [
            { type: "ltiResourceLink", url: `${lms.server.url}lti/launch`, lineItem: { scoreMaximum: 4 } },
        ],
    });
    const cancelled = await submit(await launch(lms.startPicker()), { target: "part:basics", cancel: "" });
    expect(decodeJwt(cancelled.fields.JWT!)[CLAIM.contentItems]).toEqual([]);
});

test("10. where dynamic registration fails, the manual form works", async () => {
    const lms = new FakeLms(await fakeSite(), await openClass());
    lms.routes["/configuration"] = () => ({ body: { issuer: lms.origin } });
    const { url } = await lms.server.instructor.call("board/lms/invite", { origins: [lms.origin] });
    expect((await visit(`${url}&openid_configuration=${lms.origin}/configuration`)).text).toContain(
        "authorization_endpoint",
    );
    expect((await launch(lms.start("Ada"))).status).toBe(403);
    await lms.register();
    await sendGrade(lms);
});
