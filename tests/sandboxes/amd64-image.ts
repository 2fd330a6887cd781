/** An image as an upstream has it, with none of the sandbox's settings: this computer's own shell, Python and Node. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { digestOf } from "../../src/sandbox/internet/hub/digest";
import { scratch, type Served } from "../unit/hosting/mirror/upstream";
import { descriptor, types } from "../unit/sandbox/internet/hub/fixtures";

const PACK = `
library=$(/usr/bin/python3 -c 'import os; print(os.path.dirname(os.__file__))')
npm=$(realpath "$(command -v npm)")
mkdir -p tmp etc/ssl/certs usr/local/bin
touch etc/ssl/certs/ca-certificates.crt
ln -s "$npm" usr/local/bin/npm
ln -s "$1" usr/local/bin/node
tar -cf layer.tar tmp etc usr
programs="/bin/sh /usr/bin/env /usr/bin/python3 $1"
needed=$(ldd $programs "$library"/lib-dynload/*.so | grep -oP '/\\S+(?= \\()' | sort -u)
tar -rhf layer.tar --exclude 'config-3*' --exclude npmrc --exclude EXTERNALLY-MANAGED \\
    $programs $needed "$library" /usr/lib/python3/dist-packages/pip "\${npm%/bin/*}"
cat layer.tar`;

/** A registry's files for `name`:1, which exists only for linux/amd64. */
export async function amd64Image(name: string): Promise<Record<string, Served>> {
    const options = { cwd: scratch(), encoding: "buffer", maxBuffer: 1e9 } as const;
    const { stdout: tar } = await promisify(execFile)("bash", ["-ec", PACK, "pack", process.execPath], options);
    const layer = await promisify(gzip)(tar, { level: 1 });
    const json = (value: object): Buffer => Buffer.from(JSON.stringify(value));
    const platform = { os: "linux", architecture: "amd64" };
    const config = json({
        ...platform,
        config: {},
        rootfs: { type: "layers", diff_ids: [digestOf(tar)] },
        history: [{}],
    });
    const manifest = json({
        schemaVersion: 2,
        mediaType: types.image,
        config: descriptor(types.config, config),
        layers: [descriptor(types.layer, layer)],
    });
    const manifests = [{ ...descriptor(types.image, manifest), platform }];
    const index = json({ schemaVersion: 2, mediaType: types.index, manifests });
    return {
        [`/v2/${name}/manifests/1`]: index,
        [`/v2/${name}/manifests/${digestOf(index)}`]: index,
        [`/v2/${name}/manifests/${digestOf(manifest)}`]: manifest,
        [`/v2/${name}/blobs/${digestOf(config)}`]: config,
        [`/v2/${name}/blobs/${digestOf(layer)}`]: layer,
    };
}
