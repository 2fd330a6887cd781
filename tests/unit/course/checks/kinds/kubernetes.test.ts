import * as v from "valibot";
import { expect, test } from "vitest";
import { checkKinds } from "../../../../../src/course/checks/registry";
import { check, type World } from "../fakes";
import {
    cluster,
    crashing,
    deployment,
    front,
    job,
    kubernetesFailing,
    pod,
    pods,
    service,
    terminating,
    thing,
    web,
} from "../cases/kubernetes-cases";

const site = thing("ConfigMap", "site", { data: { "index.html": "Hello" } });

test.each<[fields: object, world: World]>([
    [{ ...web, replicas: 1, image: "docker.io/library/web:1" }, cluster(deployment())],
    [{ ...web, ready: false }, cluster(deployment({ availableReplicas: 0 }))],
    [{ ...web, exists: false }, cluster([])],
    [{ ...pods, replicas: 1 }, cluster([pod(), pod(crashing, terminating)])],
    [
        { ...front, fields: { "spec.ports[0].port": 8000, "spec.selector": true, "spec.ports[1]": false } },
        cluster([...service(80), pod()]),
    ],
    [{ ...front, replicas: 1 }, cluster([...service("http"), pod()])],
    [{ kind: "ConfigMap", name: "site", fields: { "data.index.html": "Hello" } }, cluster([site])],
    [{ kind: "Ingress", name: "shop" }, cluster([thing("Ingress", "shop")])],
    [{ kind: "Job", name: "sum" }, cluster([job("Complete")])],
    [
        { kind: "PersistentVolumeClaim" },
        cluster([thing("PersistentVolumeClaim", "data", { status: { phase: "Bound" } })]),
    ],
])("passes: %j", async (fields, world) => {
    expect(await check("kubernetes", fields, world)).toMatchObject({ status: "pass" });
});

test.each([
    ["spec.hard.requests.memory", "33554432", "32Mi", "pass"],
    ["spec.hard.requests.memory", "1536Mi", "1.5Gi", "pass"],
    ["spec.hard.requests.memory", "129e6", "129M", "pass"],
    ["spec.hard.requests.cpu", "700m", 0.7, "pass"],
    ["spec.resources.limits.memory", "67108864", "64Mi", "pass"],
    ["spec.hard.requests.memory", "32M", "32Mi", "fail"],
    ["spec.hard.requests.memory", "32m", "32M", "fail"],
    ["spec.hard.requests.memory", "much", "little", "fail"],
    ["spec.version", "1.10", "1.1", "fail"],
])("%s is %s, and the step asks for %s: %s", async (path, found, wanted, status) => {
    const world = cluster([thing("ResourceQuota", "budget", { spec: { [path.slice("spec.".length)]: found } })]);
    const fields = { kind: "ResourceQuota", name: "budget", fields: { [path]: wanted } };
    expect(await check("kubernetes", fields, world)).toMatchObject({ status });
});

test.each(kubernetesFailing)("%s %j", async (code, fields, world, said) => {
    const result = await check("kubernetes", fields, world);
    expect(result).toMatchObject({ status: "fail", code });
    if (result.status === "fail") expect(`${result.message}\n${result.excerpt ?? ""}`).toContain(said);
});

test("a target port that is not declared passes if the Pod listens on it, or declares no port", async () => {
    const exec = (argv: string[]) => ({ code: argv.slice(-2).join(":") === "10.244.0.5:8080" ? 0 : 1 });
    expect(await check("kubernetes", front, { ...cluster([...service(8080), pod()]), exec })).toMatchObject({
        status: "pass",
    });
    const silent = pod(undefined, { spec: { containers: [{ name: "app" }] } });
    expect(await check("kubernetes", front, cluster([...service(8080), silent]))).toMatchObject({ status: "pass" });
});

test.each([{ "data.password": "d2FudGVk" }, { "data.password": false }, { data: "d2FudGVk" }])(
    "a Secret's values are never shown: %j",
    async fields => {
        const world = cluster([thing("Secret", "db", { data: { password: "Zm91bmQ=" } })]);
        const result = await check("kubernetes", { kind: "Secret", name: "db", fields }, world);
        expect(result).toMatchObject({ code: "kubernetes.wrong-field" });
        expect(JSON.stringify(result)).not.toMatch(/Zm91bmQ|d2FudGVk/);
    },
);

test.each([
    [{ kind: "Namespace", name: "shop" }, "/api/v1/namespaces/shop"],
    [
        { kind: "Role", name: "a:b", namespace: "shop" },
        "/apis/rbac.authorization.k8s.io/v1/namespaces/shop/roles/a%3Ab",
    ],
    [{ kind: "CronJob", selector: "a=b&c" }, "/apis/batch/v1/namespaces/default/cronjobs?labelSelector=a%3Db%26c"],
])("%j asks for %s", async (fields, path) => {
    const asked: string[] = [];
    const kubernetes = (url: URL) => {
        asked.push(url.href);
        return new Response("{}", { status: 404 });
    };
    await check("kubernetes", { ...fields, exists: false }, { kubernetes });
    expect(asked).toEqual([`http://localhost${path}`]);
});

test("a refused question is an error, not a sign that the object is gone", async () => {
    const kubernetes = () => new Response("unable to parse requirement", { status: 400 });
    expect(await check("kubernetes", { ...pods, exists: false }, { kubernetes })).toMatchObject({
        status: "error",
        code: "kubernetes.refused",
    });
});

test.each([
    { name: "../secrets" },
    { namespace: "a/b" },
    { kind: "Gateway" },
    { selector: "app=web" },
    { kind: "Secret", replicas: 1 },
    { kind: "Service", image: "web:1" },
    { fields: { "spec..type": true } },
])("refuses %j", change => {
    expect(v.is(checkKinds.get("kubernetes")!.schema, { ...web, ...change })).toBe(false);
});
