/** The guest's static files: by path, the Content-Type and the content. */
const script = (code: string): [string, string] => ["text/javascript", code];
const page = (html: string): [string, string] => ["text/html; charset=utf-8", `<!doctype html>${html}`];

export const files: Record<string, [type: string, content: string]> = {
    "/scripts": page(`<title>Scripts</title>
<script>const order = []; for (const type of ["DOMContentLoaded", "load"]) addEventListener(type, () => order.push(type))</script>
<script type="importmap">{ "imports": { "mapped": "/js/mapped.js" } }</script>
<script defer src="/js/deferred.js"></script>
<script type="module" src="js/module.js"></script>
<script type="module">import { name } from "./js/cycle.js"; order.push("inline module " + name); await new Promise(() => 0)</script>
<script src="js/classic.js"></script>
<script>order.push("inline")</script>
<p id="last">Grüße</p>`),
    "/js/classic.js":
        script(`order.push("classic " + document.currentScript.src.split("/").pop() + " " + document.getElementById("last"));
const lazy = () => import("./lazy.js");`),
    "/js/deferred.js": script(`order.push("deferred " + last.textContent)`),
    "/js/module.js": script(`import mapped from "mapped"; import { name } from "./cycle.js";
export const own = "own";
order.push(["module", mapped, name, new URL(import.meta.url).pathname.split("/").pop()].join(" "));
window.lazyFromModule = () => import("./lazy.js");`),
    "/js/cycle.js": script(
        `import { back } from "./cycle-back.js"; export const name = "cycle"; export const again = () => back;`,
    ),
    "/js/cycle-back.js": script(`import { name } from "./cycle.js"; export const back = () => name;`),
    "/js/mapped.js": script(`export default "mapped"`),
    "/js/lazy.js": script(`export const word = "lazy"`),
    "/js/late.js": script(`window.late = (window.late ?? "") + "classic "`),
    "/js/late-module.js": script(`import { word } from "./lazy.js"; window.late += word`),

    "/styles": page(`<title>Styles</title><link rel="stylesheet" href="/css/outer.css">
<style>#block { background: url("/static/dot.png") }</style>
<p id="imported">a</p><p id="block">b</p><p id="attribute" style="background: url(static/dot.png)">c</p>
<img id="set" srcset="/static/dot.png 1x" alt=""><img id="missing" src="/none.png" alt="" onerror="this.dataset.errors = +(this.dataset.errors ?? 0) + 1">
<script>onload = () => (document.body.dataset.width = document.getElementById("set").naturalWidth)</script>`),
    "/css/outer.css": ["text/css", `@import "inner.css";`],
    "/css/inner.css": ["text/css", `#imported { color: rgb(7, 8, 9); background: url(../static/dot.png) }`],

    "/router": page(`<title>Router</title><p id="where"></p>
<a href="#part">Part</a> <a href="/about" onclick="event.stopPropagation()">Quiet</a> <a href="/about" onclick="return false">Dead</a>
<button onclick="history.pushState({ n: 1 }, '', 'pushed?x=1'); show()">Push</button>
<button onclick="window.location.href = '/about?by=script'">Leave</button>
<form action="/about"><input name="q" value="a b"><button name="go" value="1">Search</button></form>
<form method="post" action="/form" enctype="multipart/form-data"><input type="file" name="file" aria-label="File"><button>Upload</button></form>
<script>
const show = () => (where.textContent = location.pathname.split("/").pop() + location.search + location.hash + " " + JSON.stringify(history.state));
onpopstate = onhashchange = show;
show();
</script>`),

    "/chat": page(`<title>Chat</title><ol id="out"></ol><script>
const out = line => document.getElementById("out").append(Object.assign(document.createElement("li"), { textContent: line }));
const socket = new WebSocket((location.protocol === "https:" ? "wss://" : "ws://") + location.host + "/talk?room=1", ["chat"]);
socket.binaryType = "arraybuffer";
socket.onopen = () => { out("open " + socket.protocol); socket.send("Grüße"); socket.send(new Blob([new Uint8Array(70000)])); socket.send("leave") };
socket.onmessage = ({ data }) => out(data.byteLength ?? data);
socket.onclose = ({ code, reason, wasClean }) => out([code, reason, wasClean].join(" "));
</script>`),
};
