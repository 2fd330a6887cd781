import { addUser } from "../../dpkg/accounts";
import { nginxEffects } from "../../dpkg/effects/nginx";
import { installPackages } from "../../dpkg/install";
import { dropPackages } from "../../dpkg/remove";
import { addAdduser, finish } from "../common";
import { fromDebian, type PlanRecipe } from "../recipe";

export const nginx: PlanRecipe = ({ version }) => ({
    code: import.meta.filename,
    description: fromDebian("nginx from Debian 13 (trixie) for linux/amd64, set up as containers expect it"),
    copy: {
        "etc/": "/etc/",
        "etc/nginx/conf.d/default.conf": "/usr/share/nginx/",
        nginx: "/usr/local/sbin/",
        service: "/etc/init.d/nginx",
        "html/": "/usr/share/nginx/html/",
        "docker-entrypoint.sh": "/",
        "entrypoint.d/": "/docker-entrypoint.d/",
    },
    env: { NGINX_VERSION: version! },
    ports: [80],
    stopSignal: "SIGQUIT",
    entrypoint: ["/docker-entrypoint.sh"],
    cmd: ["nginx", "-g", "daemon off;"],
    async run({ root, debs }) {
        installPackages(root, await debs(), nginxEffects);
        // for tuning the host's network when the service starts
        dropPackages(root, [
            "iproute2",
            "libbpf1",
            "libelf1t64",
            "libtirpc3t64",
            "libtirpc-common",
            "libmnl0",
            "libxtables12",
            "libcap2-bin",
        ]);
        root.remove("/usr/share/vim");
        // Debian's way of sites and modules makes room for that of containers: conf.d and /usr/share/nginx/html
        root.remove("/etc/nginx/sites-*", "/etc/nginx/modules-*", "/etc/nginx/snippets", "/etc/nginx/nginx.conf");
        // Debian's own, which tutorials for a host include by mistake
        root.remove("/etc/nginx/proxy_params");
        root.remove("/var/www", "/usr/share/nginx/html/*");
        // the name that settings made for containers use
        addUser(root, "nginx", { system: true, id: 101 });
        // Programs for containers look for its files there, and mount a tmpfs there when the root is read-only. The
        // program has Debian's folder built in.
        root.mkdir("/var/cache/nginx");
        root.symlink("/var/lib/nginx", "/var/cache/nginx");
        root.symlink("/etc/nginx/modules", "/usr/lib/nginx/modules");
        root.symlink("/var/log/nginx/access.log", "/dev/stdout");
        root.symlink("/var/log/nginx/error.log", "/dev/stderr");
        // Debian builds its one program with the debug log
        root.symlink("/usr/local/sbin/nginx-debug", "nginx");
        addAdduser(root);
        finish(root);
    },
});
