import { etcdEffects } from "../../dpkg/effects/etcd";
import { installPackages } from "../../dpkg/install";
import { dropPackages } from "../../dpkg/remove";
import { finish } from "../common";
import type { PlanRecipe } from "../recipe";

export const etcd: PlanRecipe = ({ version }) => ({
    code: import.meta.filename,
    description:
        "etcd and etcdctl from Debian 13 (trixie) for linux/amd64, set up as containers expect it; built from Debian's packages by Drydock. Upstream's own images are at quay.io/coreos/etcd",
    copy: { "docker-entrypoint.sh": "/usr/local/bin/" },
    env: { ETCD_VERSION: version!, ETCD_DATA_DIR: "/etcd-data" },
    volumes: ["/etcd-data"],
    ports: [2379, 2380],
    entrypoint: ["docker-entrypoint.sh"],
    cmd: ["etcd"],
    async run({ root, debs }) {
        installPackages(root, await debs(), etcdEffects);
        dropPackages(root, ["adduser"]);
        root.remove(
            "/usr/lib/systemd",
            "/etc/default/etcd",
            "/var/lib/etcd",
            "/usr/bin/etcdutl",
            "/usr/bin/etcd-dump-*",
        );
        finish(root);
    },
});
