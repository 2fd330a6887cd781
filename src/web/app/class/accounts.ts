/** The students who have signed in on this computer, and which of them the pages now belong to. */
import * as v from "valibot";
import { toHex } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { chosenProfile, isProfile, PROFILE_KEY } from "../../../shared/browser/profile";
import { siteStorage } from "../../../shared/browser/site";
import { msg } from "../../../shared/i18n/message";
import { randomToken } from "../../../classroom/api/codes";
import type { About, StudentView } from "../../../classroom/api/model";

export const ACCOUNTS_KEY = "drydock.class";

const FORMAT = 1;

const profileId = v.pipe(v.string(), v.check(isProfile));

const accountSchema = v.object({
    classId: v.string(),
    student: v.number(),
    /** Holds this student's work, and nobody else's. */
    profile: profileId,
    /** After signing out, it stays until all of the work has been sent. */
    token: v.nullable(v.string()),
    /** Only while signed in. Who signed in through an LMS has an empty personal code. */
    session: v.nullable(
        v.object({ name: v.string(), seed: v.string(), personalCode: v.string(), codeSaved: v.boolean() }),
    ),
});

const recordSchema = v.object({
    format: v.literal(FORMAT),
    /** The profile for whoever is not signed in. */
    guest: profileId,
    accounts: v.array(accountSchema),
    /** A request to join whose response has not arrived. */
    joining: v.optional(v.object({ who: v.string(), token: v.string() })),
});

export type Account = v.InferOutput<typeof accountSchema>;
export type SignedIn = Account & { token: string; session: NonNullable<Account["session"]> };
type AccountsRecord = v.InferOutput<typeof recordSchema>;

export interface SignIn {
    view: Pick<StudentView, "student" | "seed"> & { about: Pick<About, "id"> };
    token: string;
    session: SignedIn["session"];
    /** The work in the guest profile is this student's. */
    takeGuest: boolean;
}

const newProfile = (): string => toHex(crypto.getRandomValues(new Uint8Array(8)));

function read(): AccountsRecord {
    const storage = siteStorage();
    const text = storage.getItem(ACCOUNTS_KEY);
    if (text === null) return { format: FORMAT, guest: chosenProfile(), accounts: [] };
    const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), recordSchema), text);
    if (parsed.success) return parsed.output;
    console.warn("The record of who has signed in is damaged or newer, and is set aside.");
    storage.setItem(`${ACCOUNTS_KEY}.damaged-${new Date().toISOString()}`, text);
    // any existing profile may be a student's
    const fresh: AccountsRecord = { format: FORMAT, guest: newProfile(), accounts: [] };
    storage.setItem(ACCOUNTS_KEY, JSON.stringify(fresh));
    return fresh;
}

/** Throws "class.no-storage". */
function change<T>(edit: (record: AccountsRecord) => T): T {
    try {
        const record = read();
        const result = edit(record);
        siteStorage().setItem(ACCOUNTS_KEY, JSON.stringify(record));
        siteStorage().setItem(PROFILE_KEY, activeProfile(record));
        return result;
    } catch (thrown) {
        throw new DrydockError(
            "class.no-storage",
            msg("The browser does not let this page store who is signed in."),
            msg("Allow this site to store data, then try again."),
            { cause: thrown },
        );
    }
}

const signedIn = ({ accounts }: AccountsRecord): SignedIn | undefined =>
    accounts.find((one): one is SignedIn => one.session !== null && one.token !== null);

const activeProfile = (record: AccountsRecord): string => signedIn(record)?.profile ?? record.guest;

export interface Accounts {
    current: SignedIn | undefined;
    /** The profile that pages must be in. */
    profile: string;
    /** Signed out, with work that may not have been sent. */
    departed: (Account & { token: string })[];
}

/** Never throws. */
export function readAccounts(): Accounts {
    try {
        const record = read();
        const profile = activeProfile(record);
        if (chosenProfile() !== profile) siteStorage().setItem(PROFILE_KEY, profile);
        const departed = record.accounts.flatMap(one =>
            one.session === null && one.token !== null ? [{ ...one, token: one.token }] : [],
        );
        return { current: signedIn(record), profile, departed };
    } catch (thrown) {
        console.warn("Could not read who is signed in.", thrown);
        return { current: undefined, profile: chosenProfile(), departed: [] };
    }
}

/**
 * The token to join with. It is the same when `who` tries again, so that a lost response does not create a second
 * student. Anybody else gets a new one, or they would be signed in as `who`.
 */
export const joinToken = (who: string): string =>
    change(record => {
        if (record.joining?.who !== who) record.joining = { who, token: randomToken() };
        return record.joining.token;
    });

/** Signs out whoever was signed in. Returns the student's profile. */
export const signIn = ({ view, token, session, takeGuest }: SignIn): string =>
    change(record => {
        const own = record.accounts.filter(one => one.classId === view.about.id && one.student === view.student);
        for (const one of record.accounts) one.session = null;
        // the earlier token may have been revoked with work still unsent
        for (const one of own) one.token = token;
        const profile = takeGuest ? record.guest : (own.at(-1)?.profile ?? newProfile());
        if (takeGuest) record.guest = newProfile();
        const account = { classId: view.about.id, student: view.student, profile, token, session };
        record.accounts = [...record.accounts.filter(one => one.profile !== profile), account];
        delete record.joining;
        return profile;
    });

export const updateSession = (more: Partial<SignedIn["session"]>): void =>
    change(record => void Object.assign(signedIn(record)?.session ?? {}, more));

export const signOut = (): void =>
    change(({ accounts }) => {
        for (const one of accounts) one.session = null;
    });

/** Forgets a departed student's token. Returns whether no other profile has it. */
export const dropToken = ({ profile, token }: Account): boolean =>
    change(({ accounts }) => {
        const account = accounts.find(one => one.profile === profile && one.token === token && one.session === null);
        if (account) account.token = null;
        return accounts.every(one => one.token !== token);
    });
