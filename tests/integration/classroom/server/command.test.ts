// @debian openssl
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { classSettings, type ClassValues } from "../../../../src/cli/commands/class/options";
import { makeCertificate } from "../../../browser/certificate";
import { temporaryFolder } from "../../../unit/classroom/server/test-class";

describe("the class command", () => {
    test("refuses bad options before anything starts", () => {
        const [folder, other] = [temporaryFolder(), temporaryFolder()];
        for (const one of [folder, other]) makeCertificate(one);
        const [cert, empty] = [join(folder, "certificate.pem"), join(folder, "empty")];
        writeFileSync(empty, "");
        const bad: [ClassValues, string][] = [
            [{ cert }, "cli.usage"],
            [{ cert, key: join(other, "key.pem") }, "class.certificate"],
            [{ cert, key: empty }, "class.certificate"],
            [{ roster: join(folder, "missing") }, "class.file-unreadable"],
            [{ roster: empty }, "roster.empty"],
            [{ address: ["lab:5173"] }, "cli.usage"],
            [{ title: " " }, "cli.usage"],
        ];
        for (const [values, code] of bad)
            expect(() => classSettings(values)).toThrow(expect.objectContaining({ code }));
        expect(
            classSettings({ cert, key: join(folder, "key.pem"), address: ["https://Lab.example.edu"] }),
        ).toMatchObject({
            addresses: ["https://lab.example.edu/"],
            listen: { tls: { cert: expect.any(Buffer) } },
        });
    });
});
