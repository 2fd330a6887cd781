import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { rewriteScript } from "../../../../src/sandbox/preview/runner/sandboxed/rewrite-script";

/** Runs the rewritten script where the real location says "real", and the runner's "guest". */
function run(source: string): unknown {
    const location = { href: "real" };
    const window = { location, other: 1 };
    const guest = { href: "guest" };
    const hook = (value: unknown) =>
        value === location ? guest : value === window ? { ...window, location: guest } : value;
    const variable = (current: unknown, assign: (value: unknown) => void) => ({
        set value(value: string) {
            if (current === location) guest.href = value;
            else assign(value);
        },
    });
    const importFrom = (parent: string) => (specifier: string) => `${specifier} from ${parent}`;
    const $drydock = Object.assign(hook, { variable, importFrom });
    return runInNewContext(rewriteScript(source, "classic", "/a.js"), { location, window, $drydock });
}

test.each([
    "location.href",
    "window.location.href",
    "window['location'].href",
    "window?.location?.href",
    "(0, window).location.href",
    "(function () { return(window).location.href })()",
    "const { location: l, other } = window; other && l.href",
    "{ const { location } = window; location.href }",
    "const l = location; l.href",
    "({ location }).location.href",
    "({ l: location }).l.href",
    "(l => l.href)(location)",
    "((l = location) => l.href)()",
    "`${[location][0].href}`",
    "(undefined ?? location).href",
    "new (class { l = location })().l.href",
    "let x = 1\nwindow.location.href",
])("reaches the runner's location: %s", source => expect(run(source)).toBe("guest"));

test("an assignment navigates", () => expect(run("location = '/next'; location.href")).toBe("/next"));

test.each([
    ["{ let location = 'a'; location = location + 'b'; location }", "ab"],
    ["const o = { location: 1 }; o.location++; o.location", 2],
    ["const o = Object.create(null); o.location = 3; delete o.location; o.location", undefined],
    ["({ n: 4, location() { return this.n } }).location()", 4],
    ["const a = undefined; a?.b.location.href", undefined],
    ["const a = { location: { C: class { n = 5 } } }; new a.location.C().n", 5],
    ["{ const location = { C: class { n = 6 } }; new location.C().n }", 6],
    ["new (class extends (class { get location() { return 7 } }) { n = super.location })().n", 7],
    ["{ let location; ({ location } = { location: 8 }); [location] = [location]; location }", 8],
    ["location: for (const location of [9]) break location; 'location.href' /* location.href */", "location.href"],
])("leaves other things of that name alone: %s", (source, value) => {
    expect(runInNewContext(source)).toBe(value);
    expect(run(source)).toBe(value);
});

test("import() in a classic script is relative to the script; a module's is left to the module loader", () => {
    expect(run(`import("./b.js")`)).toBe("./b.js from /a.js");
    expect(run(`import(location.href)`)).toBe("guest from /a.js");
    expect(rewriteScript(`import("./b.js"); export { location }; let location`, "module", "/a.js")).toContain(
        `import("./b.js"); export { location }`,
    );
});

test("a handler may return; a script with a syntax error stays as it is", () => {
    expect(rewriteScript("return location.href", "handler", "/")).toBe("return  $drydock(location).href");
    expect(rewriteScript("location.href = ", "classic", "/")).toBe("location.href = ");
});
