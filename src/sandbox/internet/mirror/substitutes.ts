/**
 * Releases of the catalogue's packages that fail on its Python and Node.js. With stand-ins on, the mirror withholds them,
 * so that pip and npm substitute as they do without a mirror.
 */
import { versionOf } from "../package-indexes/python-index";
import type { MirroredPythonFile } from "./mirror";

/** That of the python image. */
const CATALOGUE_PYTHON = "3.13";

/** Earlier releases install, and many then fail at import: they need a removed module, or dependencies of their own age. */
const OLDEST_USABLE = new Map(
    Object.entries({
        celery: "5.3",
        django: "4.2",
        flask: "2.2.5",
        "flask-login": "0.6.3",
        "flask-wtf": "1.2",
        gunicorn: "21",
        httpx: "0.24",
        jinja2: "3",
        pydantic: "1.10.17",
        pytest: "7.4",
        requests: "2.25",
        setuptools: "67",
        six: "1.16",
        sqlalchemy: "2.0.31",
        "typing-extensions": "4.12",
        urllib3: "1.26.5",
        werkzeug: "2",
    }),
);

/** Other versions download an addon from GitHub, which is not mirrored. The node image has that of the catalogue's. */
const NATIVE_NPM = /^npm\/sqlite3\//;

const { compare } = new Intl.Collator("en", { numeric: true });

const clientOf = ({ headers }: Request): string => headers.get("User-Agent") ?? "";

/** Another Python comes from a mirrored or frozen image, whose pip cannot substitute. */
export const isCataloguePip = (request: Request): boolean =>
    clientOf(request).includes(`"python":"${CATALOGUE_PYTHON}.`);

/** Another Node.js comes from a mirrored or frozen image. */
export const isCatalogueNode = (userAgent: string): boolean => !/ node\/v?(?!20\.)\d/.test(userAgent);

/** `path`: the mirror's. */
export const isWithheldNpm = (request: Request, path: string): boolean =>
    NATIVE_NPM.test(path) && isCatalogueNode(clientOf(request));

/** `own`: the catalogue's versions. A source archive needs compilers and headers, and an old one fails even with them. */
export function usableWheels(
    name: string,
    own: readonly string[],
    upstream: readonly MirroredPythonFile[],
): MirroredPythonFile[] {
    const oldest = OLDEST_USABLE.get(name) ?? "0";
    return upstream
        .filter(({ filename }) => filename.endsWith(".whl") && compare(versionOf(filename), oldest) >= 0)
        .map(file =>
            own.every(version => compare(versionOf(file.filename), version) > 0)
                ? {
                      ...file,
                      yanked:
                          file.yanked ??
                          "With stand-ins on, pip takes the sandbox's own version unless this one is pinned.",
                  }
                : file,
        );
}
