import type { RegistryAct, Tell } from "../request-events";

export const tellAct = (tell: Tell, act: RegistryAct): void => tell({ kind: "registry", act });
