/**
 * The emulators that this version runs. The script runs in the page's own origin, and it comes with the image, which
 * people copy from elsewhere. So an image whose emulator has other hashes is refused before any of it runs.
 */
import { DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";
import type { ImageManifest } from "./image";

/** sha256 of libv86.mjs and v86.wasm in v86 0.5.462. */
export const PUBLISHED_EMULATOR = {
    module: "581c169db27daad9d64679bd117f4a90c37c23c6ad9e660b7e89ee731eb2a446",
    wasm: "aa0d0e149d6b60063b85de4871e78505637ce92821e14a9f9802c4008ba2336e",
};

/** The same with a larger table of compiled code, as the bases of releases up to 1.1 have it. */
export const PATCHED_EMULATOR = {
    module: "6cd003769a48ec7b3ceb435c879559b8c7c9e0acd3f635c8007dc69074391aeb",
    wasm: "aa83f09277c0b48a48dc122cbe54574cb3a3ade34b50e8db051f60b89cb10a97",
};

/** Throws "image.unknown-emulator". The loader checks that the files match the manifest. */
export function refuseUnknownEmulator({ version, module, wasm, cpu }: ImageManifest["emulator"]): void {
    const known = cpu ? PUBLISHED_EMULATOR : PATCHED_EMULATOR;
    const others = [...(module.sha256 === known.module ? [] : [module]), ...(wasm.sha256 === known.wasm ? [] : [wasm])];
    if (others.length === 0) return;
    throw new DrydockError(
        "image.unknown-emulator",
        msg("The machine image brings an emulator that this page does not know, so nothing of it was run."),
        msg(
            "Build the image with this version of Drydock (`npm run drydock -- image build`), or serve it with the version that built it.",
        ),
        {
            cause: new Error(
                `v86 ${version}: ${others.map(({ path, sha256 }) => `${path} has the sha256 ${sha256}`).join(", ")}`,
            ),
        },
    );
}
