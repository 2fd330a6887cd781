import { expect, test, vi } from "vitest";
import { RequestWatch } from "../../../../src/course/project/request-watch";
import { GuestNetwork } from "../../../../src/hosting/gateway/guest-network";
import { sandboxRelay } from "../../../../src/hosting/sandboxes/internet/sandbox-relay";
import type { OutgoingConnection } from "../../../../src/machine/agent/agent";
import type { Internet } from "../../../../src/sandbox/internet/internet";
import { GuestRelay, type RelayMode } from "../../../../src/sandbox/relay/guest-relay";
import { RelayError, USUAL_PORTS } from "../../../../src/sandbox/relay/relay";
import { deferred } from "../../../../src/shared/async/deferred";
import { inEnglish } from "../../../../src/shared/i18n/translate";
import { Store } from "../../../../src/shared/state/store";
import { fakeGuest, fakeRelay } from "./fakes";

const never = new AbortController().signal;

const unknownHost: Internet = async (_, tell) => {
    tell?.({ kind: "unknown-host" });
    return new Response(null, { status: 404 });
};

function open(state: RelayMode) {
    const [relay, guest, mode, answer] = [fakeRelay(), fakeGuest(), new Store(state), deferred<void>()];
    const ask = vi.fn(() => answer.promise);
    const connections = new GuestRelay({ relay, mode, ask });
    connections.attach(guest);
    const isRelayed = async (host: string, from: OutgoingConnection["from"] = "container", port = 443) =>
        (await connections.connect({ host, port, from }, never)) !== undefined;
    const request = (url: string) => connections.watch(unknownHost)(new Request(url));
    return { relay, guest, mode, answer, ask, connections, isRelayed, request };
}

test("nothing is looked up or contacted before the click, and the connection waits for it", async () => {
    const { relay, guest, mode, answer, ask, connections, isRelayed } = open("unasked");
    expect(await connections.exists("github.com")).toBe(true);
    const connection = isRelayed("github.com");
    await vi.waitFor(() => expect(ask).toHaveBeenCalled());
    expect([relay.lookUp.mock.calls, relay.connect.mock.calls]).toEqual([[], []]);
    mode.set("on");
    answer.resolve();
    expect(await connection).toBe(true);
    expect(guest.setRelay.mock.calls.flat()).toEqual([false, true].map(on => ({ ports: USUAL_PORTS, on })));
});

test.each(["lesson", "off", "absent"] as const)(
    "in the mode %s, nothing leaves, and one notice says why",
    async state => {
        const { relay, guest, ask, connections, isRelayed, request } = open(state);
        expect(await isRelayed("github.com")).toBe(false);
        await expect(isRelayed("github.com", "guest", 22)).rejects.toThrow();
        await request("https://github.com/acme/app");
        await connections.failed("github.com", 443);
        expect(guest.note.mock.calls).toEqual([[expect.stringMatching(/^github\.com is out of reach\. \w/)]]);
        for (const unused of [ask, relay.connect, guest.setRelay]) expect(unused).not.toHaveBeenCalled();
    },
);

test("a host that the page serves gets no notice", async () => {
    const { guest, connections, request } = open("absent");
    await connections.watch(async () => new Response("index"))(new Request("https://pypi.org/simple/flask/"));
    await request("https://ghcr.io/v2/");
    for (const host of ["pypi.org", "ghcr.io", "auth.docker.io"]) await connections.failed(host, 443);
    expect(guest.note).not.toHaveBeenCalled();
});

test("the engine's pulls stay in the page, and its other downloads are sent to the real host", async () => {
    const { isRelayed, request } = open("on");
    expect([await isRelayed("auth.docker.io", "guest"), await isRelayed("auth.docker.io")]).toEqual([false, true]);
    expect(await isRelayed("files.example.org", "engine")).toBe(false);
    expect((await request("https://files.example.org/v2/a/b/manifests/1")).status).toBe(404);
    expect(await isRelayed("files.example.org", "engine")).toBe(false);
    expect((await request("https://files.example.org/v2/tool.tgz")).status).toBe(307);
    expect(await isRelayed("files.example.org", "engine")).toBe(true);
});

test("turning it off ends the connections", async () => {
    const { relay, guest, mode, connections, isRelayed } = open("on");
    await isRelayed("github.com");
    mode.set("off");
    expect(relay.connect.mock.calls[0]![2].aborted).toBe(true);
    await expect.poll(() => connections.log.list.state).toMatchObject([{ host: "github.com", state: "ended" }]);
    expect(guest.setRelay).toHaveBeenLastCalledWith({ ports: [], on: false });
});

test("a project's run says where it connected, and what it could not reach", async () => {
    const { relay, connections, isRelayed } = open("on");
    const requests = new RequestWatch();
    requests.follow(connections);
    await isRelayed("static.crates.io");
    relay.connect.mockRejectedValueOnce(new RelayError("unreachable"));
    await expect(isRelayed("github.com")).rejects.toThrow();
    expect(requests.internet).toEqual({ hosts: ["static.crates.io"] });
    expect([...requests.notes, requests.obstacle!].map(text => inEnglish(text))).toEqual([
        "The tests had internet access, and connected to static.crates.io.",
        "github.com could not be downloaded here.",
    ]);
});

test("a sandbox has it only in the playground, and no more once it has run an imported course", () => {
    const network = new GuestNetwork();
    const connections = sandboxRelay(network, {
        client: fakeRelay,
        isOwnWork: lesson => lesson === "playground",
        isImported: lesson => lesson.startsWith("@"),
    });
    const states = ["images/flask", "playground", "@theirs/a/b", "playground"].map(lesson => {
        network.receive({ kind: "settings", standIns: false, lesson });
        return connections.isOn;
    });
    expect(states).toEqual([false, true, false, false]);
});
