import { etcdEffects } from "../dpkg/effects/etcd";
import { installPackages } from "../dpkg/install";
import { dropPackages } from "../dpkg/remove";
import { finish } from "./common";
import type { PlanRecipe } from "./recipe";

export const etcd: PlanRecipe = () => ({
    code: import.meta.filename,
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
