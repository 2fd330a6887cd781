/** Names and Role Provisioning Services: a course's roster. */
import * as v from "valibot";
import { SCOPE } from "./names";
import { identifier, nameFields, nameOf, roleOf, type Person } from "./people";
import type { PlatformClient } from "./platform-client";

const MEMBERS = "application/vnd.ims.lti-nrps.v2.membershipcontainer+json";

const memberSchema = v.object({
    user_id: identifier,
    roles: v.array(v.string()),
    status: v.nullish(v.string(), "Active"),
    ...nameFields,
});

const pageSchema = v.pipe(
    v.object({ members: v.array(memberSchema) }),
    v.transform(page => page.members),
);

/** Inactive members are observers. */
export async function readMembers(client: PlatformClient, url: string): Promise<Person[]> {
    const members = await client.list(SCOPE.roster, url, MEMBERS, pageSchema);
    return members.map(member => ({
        user: member.user_id,
        name: nameOf(member),
        role: member.status === "Active" ? roleOf(member.roles) : "observer",
    }));
}
