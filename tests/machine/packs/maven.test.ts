// @tests-packs maven
import { describePack } from "./describe-pack";

describePack("maven", {
    "maven:3.9": { run: "docker run --rm maven:3.9 mvn -B --version", prints: /Apache Maven 3\.9[^]*Java version: 21/ },
});
