import { addUser } from "../accounts";
import { installAlternative, scriptAlternatives } from "../alternatives";
import type { Effects } from "../effect";

export const networkToolsEffects: Effects = {
    "netcat-openbsd": scriptAlternatives,
    tcpdump: tree => void addUser(tree, "tcpdump", { system: true }),
    traceroute(tree) {
        const linkOf = (folder: string, name: string, suffix = "") => ({
            name: name + suffix,
            link: `${folder}/${name}${suffix}`,
            path: `${folder}/${name}.db${suffix}`,
        });
        const inSbin = { name: "traceroute.sbin", link: "/usr/sbin/traceroute", path: "/usr/bin/traceroute.db" };
        for (const name of ["traceroute", "traceroute6", "lft", "traceproto", "tcptraceroute"]) {
            const [folder, section] = name === "tcptraceroute" ? ["/usr/sbin", 8] : ["/usr/bin", 1];
            const manual = linkOf(`/usr/share/man/man${section}`, name, `.${section}.gz`);
            const slaves = name === "traceroute" ? [inSbin, manual] : [manual];
            installAlternative(tree, { ...linkOf(folder, name), priority: 100, slaves });
        }
    },
};
