/** The guard, with injected look-ups. Nothing here connects. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { publicRoute } from "../../../../src/hosting/outbound/connect";
import { isPublicAddress, NOT_PUBLIC, type LookUp } from "../../../../src/hosting/outbound/public-address";

const PUBLIC = "11.0.0.7";
const PROXY = "http://proxy.example:3128/";
const gives = (...addresses: string[]) => vi.fn<LookUp>(async () => addresses);
const refused = { code: NOT_PUBLIC };

beforeEach(() => {
    for (const name of Object.keys(process.env)) if (/_proxy$/i.test(name)) vi.stubEnv(name, "");
});
afterEach(() => void vi.unstubAllEnvs());

const NOT_PUBLIC_ADDRESSES =
    `0.0.0.0 0.1.2.3 127.0.0.1 127.9.9.9 10.1.2.3 172.16.0.1 192.168.1.1 169.254.169.254 100.100.100.200
    192.0.0.192 168.63.129.16 198.18.0.2 192.0.2.1 224.0.0.1 240.0.0.1 255.255.255.255 :: ::1 ::127.0.0.1 ::ffff:127.0.0.1
    ::ffff:a9fe:a9fe 64:ff9b::a00:1 64:ff9b:1::b00:7 2002:7f00:1:: 2001::1 2001:db8::1 fd00:ec2::254 fe80::1 fe80::1%eth0
    fec0::1 ff02::1`.split(/\s+/);

test.each(NOT_PUBLIC_ADDRESSES)("%s is refused, as an address and behind a name", async address => {
    await expect(publicRoute(address, 443, { lookUp: gives(PUBLIC) })).rejects.toMatchObject(refused);
    await expect(publicRoute("files.example.org", 443, { lookUp: gives(address) })).rejects.toMatchObject(refused);
});

test.each([
    ...["2130706433", "0x7f.1", "0177.0.0.1", "127.1", "127.0.0.1.", "0xa9fea9fe", "0"],
    ...["localhost", "LOCALHOST.", "a.localhost", "printer", "printer.local", "metadata.google.internal"],
    ...["", "a.example.org:80", "a.example.org\r\nX: y", "a.example.org@127.0.0.1", "[::1]"],
])("%j is refused without a look-up, even for a trusted proxy", async host => {
    vi.stubEnv("https_proxy", PROXY);
    const lookUp = gives(PUBLIC);
    await expect(publicRoute(host, 443, { lookUp, trustsProxy: true })).rejects.toMatchObject(refused);
    expect(lookUp).not.toHaveBeenCalled();
});

test("this computer's networks are refused where their addresses are public", () => {
    const networks = ["11.0.0.20/24", "2600:1:2:3::9/64"];
    const addresses = [
        "11.0.0.20",
        "11.0.0.1",
        "64:ff9b::b00:1",
        "2600:1:2:3::1",
        "11.0.1.1",
        "64:ff9b::b00:101",
        "2600:1:2:4::1",
    ];
    expect(addresses.filter(address => isPublicAddress(address, networks))).toEqual(addresses.slice(4));
});

test("a route has the public addresses of one look-up, so a name that is rebound gets nowhere", async () => {
    const lookUp = gives("127.0.0.1").mockResolvedValueOnce(["2600::1", "10.0.0.1", PUBLIC]);
    expect((await publicRoute("a.example.org", 443, { lookUp })).addresses).toEqual([PUBLIC, "2600::1"]);
    await expect(publicRoute("a.example.org", 443, { lookUp })).rejects.toMatchObject(refused);
});

test("a proxy gets the checked address, and the name only if it is trusted", async () => {
    vi.stubEnv("https_proxy", new URL(PROXY).host);
    vi.stubEnv("no_proxy", "direct.example.org");
    const route = async (host: string, trustsProxy: boolean) => {
        const { proxy, addresses } = await publicRoute(host, 443, { lookUp: gives(PUBLIC), trustsProxy });
        return [proxy?.href, ...addresses];
    };
    expect(await route("a.example.org", false)).toEqual([PROXY, PUBLIC]);
    expect(await route("a.example.org", true)).toEqual([PROXY, "a.example.org"]);
    expect(await route("direct.example.org", true)).toEqual([undefined, PUBLIC]);
});

test("a proxy that is no http proxy is an error, which does not show its password", async () => {
    vi.stubEnv("all_proxy", "socks5://me:secret@proxy.example");
    const route = publicRoute("a.example.org", 443, { lookUp: gives(PUBLIC) });
    await expect(route).rejects.toMatchObject({ code: "outbound.proxy-setting" });
    await expect(route).rejects.not.toThrow("secret");
});
