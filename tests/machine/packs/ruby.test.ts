// @tests-packs ruby
import { describePack } from "./describe-pack";

describePack("ruby", {
    "ruby:3.3": { run: "docker run --rm ruby:3.3 ruby -rjson -e 'puts [6 * 7].to_json'", prints: /^\[42\]$/ },
});
