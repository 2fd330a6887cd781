import { expect, test, vi } from "vitest";
import { MirrorConsent } from "../../../../../src/sandbox/internet/mirror/consent";
import { PageRelay } from "../../../../../src/web/app/session/page-relay";

const PLAYGROUND = { id: "playground" };
const THEIR_PROJECT = { id: "@theirs/a/b", project: true } as const;

function page() {
    const save = vi.fn();
    const consent = new MirrorConsent("on", save);
    const relay = new PageRelay({
        ports: [443],
        consent,
        site: new URL("http://localhost/"),
        credential: () => undefined,
    });
    const modes: string[] = [];
    relay.mode.subscribe(mode => modes.push(mode));
    return { save, consent, relay, modes };
}

test("the click holds in the playground and in projects, and not in lessons", () => {
    const { relay, modes } = page();
    for (const lesson of [PLAYGROUND, { id: "images/flask" }, { id: "a/shop", project: true } as const])
        relay.follow(lesson, []);
    expect(modes).toEqual(["on", "lesson", "on"]);
});

test("an imported course neither inherits the click nor gives it", () => {
    const { save, consent, relay, modes } = page();
    relay.follow(THEIR_PROJECT, ["theirs"]);
    relay.follow(PLAYGROUND, ["theirs"]);
    expect([modes, consent.isForOthers]).toEqual([["unasked"], true]);
    consent.choose(true);
    relay.follow(PLAYGROUND, ["theirs", "others"]);
    expect(modes).toEqual(["unasked", "on", "unasked"]);
    expect(save).not.toHaveBeenCalled();
});
