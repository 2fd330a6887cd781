/** With the host's getent. */
import { expect, test, vi } from "vitest";
import { invokingUser } from "../../../../src/shared/node/account";

const runAs = (uid: number): unknown => vi.spyOn(process as { getuid(): number }, "getuid").mockReturnValue(uid);

test("the invoking user is known only to root", () => {
    vi.stubEnv("SUDO_UID", "65534");
    runAs(0);
    expect(invokingUser()).toMatchObject({ uid: 65534, home: expect.stringMatching(/^\//) as string });
    runAs(1000);
    expect(invokingUser()).toBeUndefined();
});
