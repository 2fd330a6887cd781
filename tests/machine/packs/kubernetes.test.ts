// @tests-packs kubernetes etcd nginx
// @prebuilt playground/kubernetes
/** What lessons and students expect of the cluster. */
import * as v from "valibot";
import { describe, expect, test } from "vitest";
import { checkKinds } from "../../../src/course/checks/registry";
import { packNamed } from "../../../src/image/builder/packs/list";
import type { Step } from "../../../src/course/format/lesson";
import { playgroundId } from "../../../src/course/format/lesson-address";
import { usePlayground } from "../playground";
import { describeFiles } from "./describe-files";

describeFiles(packNamed("kubernetes"));

const MANIFEST = `
{ apiVersion: v1, kind: ConfigMap, metadata: { name: settings }, data: { colour: green } }
---
{ apiVersion: v1, kind: Secret, metadata: { name: login }, stringData: { password: sesame } }
---
{ apiVersion: v1, kind: ServiceAccount, metadata: { name: reader } }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: reader }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
subjects: [{ kind: ServiceAccount, name: reader, namespace: default }]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Mi } } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { type: NodePort, selector: { app: web }, ports: [{ port: 80, nodePort: 30080 }] }
---
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  serviceAccountName: reader
  containers:
    - name: web
      image: built:1
      readinessProbe: { httpGet: { port: 80 }, periodSeconds: 5, timeoutSeconds: 5 }
      envFrom: [{ configMapRef: { name: settings } }]
      volumeMounts: [{ name: login, mountPath: /login }, { name: data, mountPath: /data }]
  volumes:
    - { name: login, secret: { secretName: login } }
    - { name: data, persistentVolumeClaim: { claimName: data } }
`;

describe("the cluster", { timeout: 600_000 }, () => {
    const playground = usePlayground(playgroundId("kubernetes"), deploy);
    const { sh } = playground;
    const fetched = (address: string) => sh(`curl -sf --retry 30 --retry-delay 2 --retry-all-errors -m 10 ${address}`);

    const verdict = async (fields: object) => {
        const spec = v.parse(checkKinds.get("kubernetes")!.schema, fields);
        const step = { expect: [{ kind: "kubernetes", spec }], why: {} } as unknown as Step;
        const { result } = (await playground.target.check(step, { commands: [], answers: new Map(), began: 0 }))[0]!;
        return "code" in result ? result.code : result.status;
    };

    async function deploy(): Promise<void> {
        const { target } = playground;
        await target.write("Dockerfile", 'FROM busybox\nCOPY index.html /www/\nCMD ["httpd", "-f", "-h", "/www"]\n');
        await target.write("index.html", "built here\n");
        await target.write("all.yaml", MANIFEST);
        await sh("docker build -q -t built:1 . && kubectl apply -f all.yaml");
        await sh("kubectl wait --for=condition=Ready pod/web --timeout=300s");
    }

    test("a Pod runs an image that Docker built, and its NodePort answers", async () => {
        expect(await fetched("localhost:30080")).toBe("built here");
    });

    test("a Pod has its ConfigMap, Secret and volume, and finds a Service by name", async () => {
        const script = "echo $colour; cat /login/password; echo; echo kept >/data/file; wget -qO- web";
        expect((await sh(`kubectl exec web -- sh -c '${script}'`)).split(/\s+/).join(" ")).toBe(
            "green sesame built here",
        );
        expect(await sh("cat /var/lib/kubernetes/volumes/*/file")).toBe("kept");
    });

    test("a Pod's token may do what its role allows, and no more", async () => {
        await sh("token=$(kubectl exec web -- cat /var/run/secrets/kubernetes.io/serviceaccount/token)");
        const status = (kind: string) =>
            sh(
                `curl -so /dev/null -w '%{http_code}\\n' --cacert /etc/kubernetes/tls.crt -H "Authorization: Bearer $token" https://10.96.0.1/api/v1/namespaces/default/${kind}`,
            );
        expect([await status("pods"), await status("secrets")]).toEqual(["200", "403"]);
    });

    test("port-forward reaches a Pod", async () => {
        await sh("(kubectl port-forward pod/web 8000:80 >/dev/null &)");
        expect(await fetched("localhost:8000")).toBe("built here");
    });

    test("the shell completes the names of objects", async () => {
        const line = "kubectl get pod w";
        expect(await sh(`COMP_LINE='${line}' COMP_POINT=${line.length} __kubectl_complete; echo $COMPREPLY`)).toBe(
            "web",
        );
    });

    test("apply takes a List, patches what has changed, and refuses a misspelt field", async () => {
        const list = (fields: string) =>
            `echo '{ apiVersion: v1, kind: List, items: [{ apiVersion: v1, kind: ConfigMap, metadata: { name: listed }, ${fields} }] }' | sed '1i ---' | kubectl apply -f -`;
        await sh(`${list("data: { a: one, b: two }")} && ${list("data: { a: three }")}`);
        expect(await sh("kubectl get configmap listed -o jsonpath='{.data}'; echo")).toBe('{"a":"three"}');
        expect(await sh(`! ${list("date: { a: four }")}`)).toContain('unknown field "date"');
    });

    test("a missing image is not answered by another", async () => {
        await sh("kubectl run lost --image=busybox:0.0");
        await sh(`until kubectl get pod lost | grep -E 'ErrImagePull|ImagePullBackOff'; do sleep 3; done`);
        expect(await verdict({ kind: "Pod", name: "lost" })).toBe("kubernetes.image-pull");
        expect(await sh("kubectl events --for pod/lost; kubectl delete pod lost")).toMatch(/busybox:0\.0.*not found/);
    });

    test("the check kind reads the cluster's objects", async () => {
        await sh("kubectl create service clusterip nobody --tcp=80");
        expect([
            await verdict({ kind: "Pod", name: "web", image: "built:1" }),
            await verdict({ kind: "Service", name: "web" }),
            await verdict({ kind: "PersistentVolumeClaim", name: "data" }),
            await verdict({ kind: "Service", name: "nobody" }),
            await verdict({ kind: "Deployment", name: "web" }),
        ]).toEqual(["pass", "pass", "pass", "kubernetes.no-match", "kubernetes.missing"]);
    });

    test.each([
        ["a day behind", "-1 day"],
        ["two years ahead", "+2 years"],
    ])("a Job completes after a restore with the clock %s", async (name, shift) => {
        playground.discardAfterTest();
        await playground.target.reload!(name);
        const job = name.replaceAll(" ", "-");
        await sh(`date -s '${shift}' && kubectl create job ${job} --image=busybox -- wget -qO- web`);
        await sh(`kubectl wait --for=condition=Complete job/${job} --timeout=300s`);
        expect(await sh(`kubectl logs job/${job}`)).toContain("built here");
    });
});
