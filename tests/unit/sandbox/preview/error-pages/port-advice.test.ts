import { describe, expect, test } from "vitest";
import { DrydockError } from "../../../../../src/shared/errors";
import { inEnglish } from "../../../../../src/shared/i18n/translate";
import { pageFor } from "../../../../../src/sandbox/preview/answer";
import type { Publisher } from "../../../../../src/sandbox/preview/error-pages/port-advice";

const advice = (code: string, message: string, publisher?: Publisher): string =>
    pageFor(
        new DrydockError(code, message, ""),
        { port: 8080, method: "GET" },
        publisher && { publisher: () => publisher },
    )
        .advice.map(inEnglish)
        .join("\n");

describe.each([
    ["agent.refused", ""],
    ["agent.bad-reply", "EOF"],
    ["agent.bad-reply", "malformed"],
    ["base.timeout", ""],
])("the advice after %s %s", (code, message) => {
    test("is about kubectl in Kubernetes", () => {
        expect(advice(code, message, "kubernetes")).toContain("`kubectl ");
        expect(advice(code, message, "kubernetes")).not.toMatch(/docker|-p /);
    });

    test("is about services on a host, and about containers elsewhere", () => {
        expect(advice(code, message, "swarm")).toContain("`docker service ");
        expect(advice(code, message)).toContain("`docker logs`");
    });
});

test("a closed port in Kubernetes names both ways to open it", () => {
    expect(advice("agent.refused", "", "kubernetes")).toMatch(
        /kubectl get service,endpoints.*NodePort.*kubectl port-forward service\/NAME 8080:/s,
    );
});
