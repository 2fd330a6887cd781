/** What learners ask again and again about a database in Compose: it runs its first scripts only when its volume is empty. */
// @tests-packs postgres
import { typeDocument } from "./type-document";

typeDocument({
    subject: "what learners ask about databases: data that stays, scripts that run once",
    files: {
        "compose.yaml": `services:
  db:
    image: postgres:15.6-alpine
    environment: { POSTGRES_PASSWORD: sesame, POSTGRES_DB: shop }
    volumes: [rows:/var/lib/postgresql/data, ./first:/docker-entrypoint-initdb.d:ro]
    healthcheck: { test: pg_isready -h 127.0.0.1 -U postgres, interval: 2s, timeout: 15s, retries: 100 }
volumes:
  rows:
`,
        "first/1.sql": "CREATE TABLE lamps AS SELECT generate_series(1, 3) AS number;\n",
        "later.sql": "CREATE TABLE chairs (number int);\n",
    },
    lines: [
        { type: "docker compose up -d --wait" },
        { type: "docker compose exec -T db psql -U postgres shop -tAc 'SELECT count(*) FROM lamps'", says: /^3$/ },
        { type: "cp later.sql first/2.sql && docker compose down" },
        { type: "docker compose up -d --wait" },
        { type: "docker compose exec -T db psql -U postgres shop -tAc 'SELECT count(*) FROM lamps'", says: /^3$/ },
        {
            type: "docker compose exec -T db psql -U postgres shop -tAc 'SELECT count(*) FROM chairs'",
            refused: "anywhere",
            says: /relation "chairs" does not exist/,
        },
        { type: "docker compose logs", says: /Skipping initialization/ },
        { type: "docker compose down -v" },
        { type: "docker compose up -d --wait" },
        { type: "docker compose exec -T db psql -U postgres shop -tAc 'SELECT count(*) FROM chairs'", says: /^0$/ },
        { type: "docker compose down -v" },
    ],
});
