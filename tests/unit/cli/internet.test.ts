import { expect, test } from "vitest";
import { serveOptions } from "../../../src/cli/commands/serve";
import { mirrorSettings } from "../../../src/cli/mirror";

const underStart = (...argv: string[]) => serveOptions(argv, { offersMirror: true }).mirror;

test("`npm start` offers the relay only on loopback, and --mirror alone has none", () => {
    expect(underStart()).toMatchObject({
        isPersonal: true,
        internet: { ports: [22, 80, 443, 9418], trustsProxy: false },
    });
    expect(underStart("--host", "0.0.0.0")).toBeUndefined();
    expect(underStart("--mirror")).not.toHaveProperty("internet");
    expect(serveOptions([]).mirror).toBeUndefined();
});

test("--internet implies the mirror, and takes further ports", () => {
    const settings = mirrorSettings("exec", { internet: true, "internet-port": ["5432", "80"] });
    expect(settings?.internet?.ports).toEqual([22, 80, 443, 5432, 9418]);
    expect(settings).not.toHaveProperty("isPersonal");
});

test.each(["0", "53", "65536", "80-90", ""])("the port %j is refused", port => {
    expect(() => mirrorSettings("exec", { internet: true, "internet-port": [port] })).toThrow("--internet-port takes");
});

test("its settings are refused without it", () => {
    expect(() => mirrorSettings("exec", { mirror: true, "internet-port": ["5432"] })).toThrow("needs --internet");
});
