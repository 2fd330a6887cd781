// @debian openssl
import { once } from "node:events";
import { get } from "node:https";
import type { TLSSocket } from "node:tls";
import { expect, test } from "vitest";
import { makeCertificate } from "../../../browser/certificate";
import { openClass, temporaryFolder } from "../../../unit/classroom/server/test-class";

test("with a certificate, the class is served over https", async () => {
    const tls = makeCertificate(temporaryFolder());
    const room = await openClass({ server: { tls } });
    expect(room.addresses).toEqual([expect.stringMatching(/^https:\/\/127\.0\.0\.1:\d+\/$/)]);
    const options = { ca: tls.cert, servername: "outside", headers: { host: "any.example.edu" } };
    const [response] = await once(get(`${room.url}class/about`, options), "response");
    expect([response.statusCode, (response.socket as TLSSocket).authorized]).toEqual([200, true]);
});
