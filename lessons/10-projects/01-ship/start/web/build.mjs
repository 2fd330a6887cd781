// Writes the site to dist/. The script's name has a hash of its content, so that browsers can cache it for ever.
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";

const script = readFileSync("src/main.js");
const name = `main.${createHash("sha256").update(script).digest("hex").slice(0, 8)}.js`;
mkdirSync("dist", { recursive: true });
writeFileSync(`dist/${name}`, script);
writeFileSync("dist/index.html", readFileSync("src/index.html", "utf8").replace("SCRIPT", `/${name}`));
