/**
 * Establishes who has launched, and that they did so in this browser. No cookies are used, since frames may get none.
 *
 * 1. `login`: the page stores a verifier, and goes to the platform with its hash as the nonce.
 * 2. `launch`: the platform posts the ID token. The page reads the verifier back.
 * 3. `confirm`: the page posts the verifier. Nothing is saved before this.
 */
import { DrydockError } from "../../../../shared/errors";
import { LTI_PATH, type Platform } from "../../../api/lti";
import { refusedLaunch, verifyLaunch, type Launch } from "../../../lti/launch";
import { LOGIN_MS, Logins, nonceOf } from "../../../lti/logins";
import { refusal } from "../../refusal";
import type { Page } from "../pages/document";
import { confirmPage, loginPage } from "../pages/pages";
import type { Platforms } from "../platforms";
import { Expiring } from "./expiring";

/** Per user within `LOGIN_MS`, so that one cannot fill the memory that all launches share. */
const LAUNCHES = 100;

export class Handshake {
    readonly #logins: Logins;
    readonly #usedNonces: Expiring<true>;
    readonly #counts: Expiring<number>;
    readonly #unconfirmed: Expiring<{ launch: Launch; nonce: string }>;

    constructor(private readonly platforms: Platforms) {
        const { now } = platforms;
        this.#logins = new Logins(now);
        // longer than a state is valid, by more than a verification can take
        this.#usedNonces = new Expiring(LOGIN_MS + 60_000, now);
        this.#counts = new Expiring(LOGIN_MS, now);
        this.#unconfirmed = new Expiring(LOGIN_MS, now);
    }

    async login(fields: URLSearchParams, site: string): Promise<Page> {
        if (!fields.get("iss") || !fields.get("login_hint"))
            throw refusedLaunch("The login request lacks iss or login_hint.");
        const platform = this.#platformOf(fields);
        return loginPage(await this.#logins.begin(platform, fields, `${site}${LTI_PATH}launch`), platform, fields);
    }

    async launch(fields: URLSearchParams): Promise<Page> {
        const login = await this.#logins.read(fields.get("state") ?? "");
        const error = fields.get("error_description") ?? fields.get("error");
        if (error) throw refusedLaunch(`The LMS refused the login (${error.slice(0, 200)}).`);
        const { nonce } = login;
        const client = this.platforms.client(login);
        const launch = await verifyLaunch(client, fields.get("id_token") ?? "", nonce);
        if (this.#usedNonces.get(nonce)) throw refusedLaunch("This launch has already been used.");
        this.#count(launch);
        this.#usedNonces.set(nonce, true);
        return confirmPage(login, client.platform, this.#unconfirmed.issue({ launch, nonce }));
    }

    confirm(fields: URLSearchParams): Launch {
        const { launch, nonce } = this.#unconfirmed.redeem(fields.get("code"));
        if (nonceOf(fields.get("verifier") ?? "") !== nonce)
            throw refusedLaunch("This launch did not begin in this browser.");
        return launch;
    }

    #count({ issuer, clientId, person }: Launch): void {
        const user = JSON.stringify([issuer, clientId, person.user]);
        const count = this.#counts.get(user) ?? 0;
        if (count >= LAUNCHES)
            throw refusal("class.too-fast", "You have opened Drydock too often.", "Try again in a few minutes.");
        this.#counts.set(user, count + 1);
    }

    /** The client and the deployment are optional in a login request. */
    #platformOf(fields: URLSearchParams): Platform {
        const [issuer, client, deployment] = ["iss", "client_id", "lti_deployment_id"].map(name => fields.get(name));
        const named = this.platforms.all().filter(one => one.issuer === issuer && (!client || one.clientId === client));
        const found = named.length > 1 ? named.filter(one => one.deployments.includes(deployment ?? "")) : named;
        if (found.length === 1) return found[0]!;
        throw new DrydockError(
            "lti.unregistered",
            named.length > 1
                ? "This LMS is registered several times, and did not send its client ID."
                : "This LMS is not registered with the Drydock server.",
            `Tell the server's operator. The issuer is "${issuer!.slice(0, 100)}", and the client ID "${client?.slice(0, 100) ?? ""}".`,
        );
    }
}
