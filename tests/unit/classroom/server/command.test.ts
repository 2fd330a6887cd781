import type { NetworkInterfaceInfo } from "node:os";
import { renderUnicodeCompact } from "uqr";
import { describe, expect, test } from "vitest";
import { networkHosts } from "../../../../src/shared/node/network-hosts";
import { announcement, instructorLink } from "../../../../src/cli/commands/class/announcement";

const running = {
    url: "http://localhost:5173/",
    id: "id",
    title: "Containers",
    addresses: ["http://192.168.1.7:5173/", "http://172.17.0.1:5173/"],
    joinCode: "7K2QM-9XWTB",
    isOpen: true,
    secret: "abc",
    students: 2,
    roster: 30,
};

describe("the class command", () => {
    test("prints the students' address with a QR code, and a link that keeps the secret off the network", () => {
        const text = announcement(running, "/data", false);
        const code = renderUnicodeCompact("http://192.168.1.7:5173/?join=7K2QM-9XWTB", { border: 2 });
        for (const part of [...code.split("\n"), ...running.addresses, "7K2QM-9XWTB", "/data", "not encrypted"])
            expect(text).toContain(part);
        expect(text).toContain("http://localhost:5173/board.html#secret=abc");
        const secure = { ...running, url: "https://localhost/", addresses: ["https://lab.example.edu/"] };
        expect(instructorLink(secure)).toBe("https://lab.example.edu/board.html#secret=abc");
        expect(announcement({ ...running, addresses: [running.url] }, "/data", false)).toContain("cannot reach");
    });

    test("prefers the room's network to virtual ones", () => {
        const one = (address: string, internal = false) => [
            { address, internal, family: "IPv4" } as NetworkInterfaceInfo,
        ];
        const interfaces = {
            lo: one("127.0.0.1", true),
            docker0: one("172.17.0.1"),
            eth0: one("169.254.3.4"),
            wlan0: one("10.0.0.5"),
        };
        expect(networkHosts(interfaces)).toEqual(["10.0.0.5", "169.254.3.4", "172.17.0.1"]);
    });
});
