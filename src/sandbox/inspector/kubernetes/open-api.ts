import { DrydockError } from "../../../shared/errors";
import { get, type KubernetesGuest } from "./api";

/** The API server builds a document on the first request, and the core group's has about 2 MB. */
const LIMIT_MILLISECONDS = 120_000;

/** It comes from the student's file and goes into a path. */
const API_VERSION = /^([a-z0-9][a-z0-9.-]*\/)?v\d+((alpha|beta)\d+)?$/;

/** As `Lab.openApi`. */
export async function readOpenApi(guest: KubernetesGuest, apiVersion: string): Promise<unknown> {
    if (!API_VERSION.test(apiVersion)) return undefined;
    const path = `/openapi/v3/${apiVersion.includes("/") ? "apis" : "api"}/${apiVersion}`;
    try {
        const response = await get(guest, path, AbortSignal.timeout(LIMIT_MILLISECONDS));
        return (await response.json()) as unknown;
    } catch (thrown) {
        if (thrown instanceof DrydockError && thrown.code === "lab.kubernetes-not-found") return undefined;
        throw thrown;
    }
}
