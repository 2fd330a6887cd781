/** Katacoda's placeholders for the machine's address: `[[HOST_SUBDOMAIN]]-80-[[KATACODA_HOST]]`, `[[HOST_IP]]`. */
import type { ImportReport } from "../report";

const address =
    /(?:https?:\/\/(?:[\w-]+\.)*)?\[\[(?:HOST|CLIENT)(\d?)_SUBDOMAIN\]\]-(\d+)-\[\[KATACODA_HOST\]\](?:\.[\w-]+|\.\[\[KATACODA_DOMAIN\]\])*/g;

/** Addresses of ports in Killercoda's spelling, `{{TRAFFIC_HOST1_80}}`. */
export function withoutKatacodaHosts(text: string, file: string, report: ImportReport): string {
    const lines = text.split("\n").map((line, index) => {
        const place = { file, line: index + 1 };
        const changed = line
            .replace(address, (_whole, host: string, port: string) => `{{TRAFFIC_HOST${host || "1"}_${port}}}`)
            .replace(/\[\[(?:HOST|CLIENT)\d?_IP\]\]/g, placeholder => {
                report.add(
                    "import.changed",
                    place,
                    `${placeholder} became 127.0.0.1.`,
                    "If a container uses this address, write another one: there it means the container itself.",
                );
                return "127.0.0.1";
            });
        for (const [placeholder] of changed.matchAll(/\[\[(?:HOST|CLIENT|KATACODA)\d?_[A-Z_]+\]\]/g))
            report.add(
                "import.left-out",
                place,
                `Nothing replaces ${placeholder} here.`,
                "Write localhost in a command, or link to a port: [the app](port:8080).",
            );
        return changed;
    });
    return lines.join("\n");
}

/** For code, which is typed and so needs an address. */
export const portsAsLocalhost = (code: string): string =>
    code.replace(/(?:https?:\/\/)?\{\{\s*TRAFFIC_HOST\d_(\d+)\s*\}\}/g, "http://localhost:$1");
