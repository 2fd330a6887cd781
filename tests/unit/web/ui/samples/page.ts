/** The real interface on the unit tests' fakes, for tests/e2e/accessibility/views.test.ts. `?NAME` chooses the cluster. */
import "../../../../../src/web/ui/theme.css";
import { mount } from "svelte";
import { keepFocus } from "../../../../../src/web/ui/accessibility/keep-focus";
import App from "../../../../../src/web/ui/App.svelte";
import { shop } from "../../../sandbox/inspector/held";
import { FakeKept } from "../checkpoints/fake-checkpoints";
import { makeLesson, makeStep, makeWorkbench } from "../fakes";
import { clusters, kubernetes } from "./states";

const name = location.search.slice(1);
const lesson = makeLesson([makeStep("build")]);
const kept = new FakeKept();
await kept.keep("Before the experiment");
const { workbench, sandbox } = await makeWorkbench(
    {
        ...lesson,
        open: { panes: ["terminal"], file: undefined },
        ...(name === "kubernetes" && { cluster: { kubernetes: true } }),
    },
    { kept },
);
const { cluster, lab } = sandbox;
cluster.set({ ...cluster.state, ...clusters[name] });
lab.inventory.set(shop);
lab.kubernetes.set(kubernetes);
workbench.start();
keepFocus();
mount(App, { target: document.getElementById("app")!, props: { workbench } });
