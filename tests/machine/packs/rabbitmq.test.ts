// @tests-packs rabbitmq
import { describePack } from "./describe-pack";

describePack("rabbitmq", {
    "rabbitmq:4.0": {
        run: `docker run --rm rabbitmq:4.0 sh -c "erl +S 1:1 -noshell -eval 'io:format([126, 112, 10], [6 * 7]), halt().' && rabbitmqctl version"`,
        prints: /^42\n4\.0\./,
    },
});
