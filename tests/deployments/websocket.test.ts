// @packs nats
/** A page from one container talks to NATS's WebSocket server in another, through the runner at a plain-http name. */
import { expect, onTestFinished, test } from "vitest";
import { CLASSROOM } from "../browser/chromium";
import { SLOW, Visit } from "../e2e/visit";

/** Publishes a message that needs the longest length field, and waits for it. Tries again while NATS is starting. */
const script = String.raw`
function connect() {
    const socket = new WebSocket("ws://" + location.hostname + ":8080");
    const message = "x".repeat(100000);
    let received = "";
    socket.binaryType = "arraybuffer";
    socket.onopen = () => socket.send("CONNECT {}\r\nSUB a 1\r\nPUB a 100000\r\n" + message + "\r\n");
    socket.onmessage = ({ data }) => {
        received += new TextDecoder().decode(data);
        if (received.includes(message)) socket.close(1000);
    };
    socket.onclose = ({ code }) => {
        if (received === "") setTimeout(connect, 1000);
        else document.body.append("Echoed: " + received.includes(message) + ", code " + code);
    };
}
connect();`;

test("a WebSocket reaches a real server in the VM", async () => {
    const visit = await Visit.open({ host: CLASSROOM });
    onTestFinished(() => visit.close());
    await visit.student.open(visit.url);
    // on one line, since the editor would indent and close brackets at each line break
    await visit.student.writeFile("index.html", `<body><script>${script.replace(/\n\s*/g, " ")}</script>`);
    await visit.student.writeFile("nats.conf", "websocket { port: 8080, no_tls: true }\n");
    await visit.succeeds("docker run -d -p 8080:8080 -v /workspace:/w nats -c /w/nats.conf");
    await visit.succeeds("docker run -d -p 5000:80 -v /workspace:/www busybox httpd -f -h /www");
    await visit.previewShows(5000, "Echoed");
    const shown = await (await visit.previewed()).locator("body").innerText({ timeout: SLOW });
    expect(shown).toBe("Echoed: true, code 1000");
});
