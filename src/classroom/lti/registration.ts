/** Dynamic registration: reads a platform's configuration, and registers this server there. */
import * as v from "valibot";
import { DrydockError } from "../../shared/errors";
import { LTI_PATH, platformSchema, type Platform } from "../api/lti";
import { CLAIM, SCOPE } from "./names";
import { identifier } from "./people";
import { parseResponse, requestPlatform } from "./request";

const { tokenUrl: url, audience, clientId } = platformSchema.entries;

const configurationSchema = v.object({
    issuer: url,
    authorization_endpoint: url,
    token_endpoint: url,
    jwks_uri: url,
    registration_endpoint: url,
    authorization_server: v.fallback(audience, ""),
    scopes_supported: v.nullish(v.array(v.string())),
});

const registeredSchema = v.object({
    client_id: v.pipe(identifier, clientId),
    [CLAIM.toolConfiguration]: v.nullish(v.object({ deployment_id: v.fallback(v.optional(identifier), undefined) })),
});

export interface Registration {
    /** This server's address. */
    site: string;
    configurationUrl: string;
    token: string | null;
    /** Those that the operator invited. */
    origins: string[];
}

function toolConfiguration(site: string, scopes: readonly string[]): object {
    const launch = `${site}${LTI_PATH}launch`;
    return {
        application_type: "web",
        client_name: "Drydock",
        response_types: ["id_token"],
        grant_types: ["implicit", "client_credentials"],
        token_endpoint_auth_method: "private_key_jwt",
        initiate_login_uri: `${site}${LTI_PATH}login`,
        redirect_uris: [launch],
        jwks_uri: `${site}${LTI_PATH}jwks`,
        scope: scopes.join(" "),
        [CLAIM.toolConfiguration]: {
            domain: new URL(site).host,
            target_link_uri: launch,
            claims: ["iss", "sub", "name", "given_name", "family_name"],
            messages: [
                {
                    type: "LtiDeepLinkingRequest",
                    target_link_uri: launch,
                    label: "Drydock",
                    placements: ["ContentArea"],
                },
            ],
        },
    };
}

/** Rejects as `requestPlatform` does. */
export async function register(
    { site, configurationUrl, token, origins }: Registration,
    signal: AbortSignal,
): Promise<Platform> {
    const headers = { Accept: "application/json", ...(token && { Authorization: `Bearer ${token}` }) };
    const configuration = await requestPlatform({ url: configurationUrl, headers }, origins, signal);
    const { authorization_server, scopes_supported, ...urls } = parseResponse(configurationSchema, configuration);
    // The issuer too, or an invited platform could take another's name.
    const used = new Set(Object.values(urls).map(one => new URL(one).origin));
    const uninvited = [...used].filter(origin => !origins.includes(origin));
    if (uninvited.length > 0)
        throw new DrydockError(
            "lti.unregistered",
            `The LMS also uses ${uninvited.join(" and ")}, which the invitation does not name.`,
            "Ask the Drydock server's operator for an invitation with all of the LMS's addresses.",
        );
    const scopes = Object.values(SCOPE).filter(scope => scopes_supported?.includes(scope) ?? true);
    const request = {
        url: urls.registration_endpoint,
        headers: { ...headers, "Content-Type": "application/json" },
        body: JSON.stringify(toolConfiguration(site, scopes)),
    };
    const registered = parseResponse(registeredSchema, await requestPlatform(request, origins, signal));
    const deployment = registered[CLAIM.toolConfiguration]?.deployment_id?.trim();
    return {
        name: new URL(origins[0]!).host,
        issuer: urls.issuer,
        clientId: registered.client_id,
        deployments: deployment ? [deployment] : [],
        authorizationUrl: urls.authorization_endpoint,
        tokenUrl: urls.token_endpoint,
        keysetUrl: urls.jwks_uri,
        audience: authorization_server,
        origins,
    };
}
