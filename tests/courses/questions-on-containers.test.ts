/** What learners ask again and again about running containers: who owns a volume, addresses. */
// @packs alpine-like nginx
import { typeDocument } from "./type-document";

typeDocument({
    subject: "what learners ask about containers: owners of volumes, fixed addresses",
    files: {
        "volume/Dockerfile": `FROM alpine
RUN adduser -D -u 1000 ada && mkdir /ready && echo seed > /ready/seed.txt && chown -R ada:ada /ready
USER ada
`,
        "volume/mine/readme.txt": "root's\n",
        "site/index.html": "a page at a fixed address\n",
    },
    lines: [
        // a new volume takes over owner and files of the image's folder
        { in: "volume", type: "docker build -t ada ." },
        { type: "docker run --rm -v fresh:/data ada touch /data/x", refused: "anywhere", says: /permission denied/i },
        {
            type: "docker run --rm -v taken:/ready ada sh -c 'touch /ready/x && stat -c %u /ready && ls /ready'",
            says: /^1000\nseed\.txt\nx$/,
        },
        {
            type: "docker run --rm -v empty:/ready:nocopy ada sh -c 'ls /ready; touch /ready/x'",
            refused: "anywhere",
            says: /permission denied/i,
            never: /seed\.txt/,
        },
        {
            in: "volume",
            type: "docker run --rm -v ./mine:/ready ada touch /ready/x",
            refused: "anywhere",
            says: /permission denied/i,
        },
        {
            in: "volume",
            type: 'chown 1000 mine && docker run --rm --mount type=bind,src="$PWD/mine",dst=/ready ada touch /ready/x && stat -c %u mine/x',
            says: /^1000$/,
        },

        // a network with its own addresses
        {
            type: "docker network create --subnet 10.66.0.0/16 --gateway 10.66.0.254 --ip-range 10.66.5.0/24 fixed",
        },
        {
            in: "site",
            type: "docker run -d --name site --net fixed --ip 10.66.7.7 -v ./:/usr/share/nginx/html:ro nginx",
        },
        { type: "curl http://10.66.7.7", once: "curl -fs http://10.66.7.7", says: /a page at a fixed address$/ },
        { type: "docker run --rm --net fixed alpine ip route", says: /^default via 10\.66\.0\.254/m },
        { type: "docker run --rm --net fixed alpine hostname -i", says: /^10\.66\.5\.\d+/m },
        {
            type: "docker run --rm --net fixed --ip 10.66.7.7 alpine true",
            refused: "anywhere",
            says: /Address already in use/,
        },
        {
            type: "docker run --rm --ip 172.17.0.99 alpine true",
            refused: "anywhere",
            says: /user specified IP address is supported on user defined networks only/i,
        },
        { type: "docker network create --subnet 10.66.1.0/24 second", refused: "anywhere", says: /overlaps/ },
        { type: "docker network create --internal inside" },
        { type: "docker run --rm --net inside alpine ip route", never: /default/ },
        { type: "docker network rm fixed", refused: "anywhere", says: /active endpoints/ },

        // what a killed container leaves
        { type: "docker run -d --name nap busybox sleep 300" },
        { type: "(sleep 1; docker kill nap) & docker wait nap; wait", says: /^137$/m },
        { type: "docker ps -a", once: "docker ps -a | grep 137", says: /Exited \(137\)/ },
    ],
});
