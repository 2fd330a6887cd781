import { rubyEffects } from "../../dpkg/effects/ruby";
import { installWithout } from "../../dpkg/remove";
import type { Tree } from "../../tree/tree";
import { finish } from "../common";
import { fromDebian, PATH, type PlanRecipe } from "../recipe";

/** Ruby itself has RubyGems too, and the base has the one CA that counts. */
export const LEFT_OUT = ["ruby-rubygems", "openssl", "ca-certificates", "ruby-xmlrpc", "ruby-net-telnet"];

const GEMS = "/usr/lib/ruby/gems/3.3.0";

export const ruby: PlanRecipe = ({ version }) => ({
    code: import.meta.filename,
    description: fromDebian("Ruby from Debian 13 (trixie) for linux/amd64 with RubyGems and Bundler"),
    copy: { "bin/": "/usr/local/bin/" },
    // system: a Gemfile.lock made with another Bundler does not fetch that one
    env: {
        LANG: "C.UTF-8",
        RUBY_VERSION: version!,
        GEM_HOME: "/usr/local/bundle",
        BUNDLE_SILENCE_ROOT_WARNING: "1",
        BUNDLE_VERSION: "system",
        BUNDLE_APP_CONFIG: "/usr/local/bundle",
        PATH: `/usr/local/bundle/bin:${PATH}`,
    },
    cmd: ["irb"],
    async run({ root, debs }) {
        installWithout(root, await debs(), LEFT_OUT, rubyEffects);
        removeDevelopmentFiles(root);
        for (const name of ["ruby", "erb", "irb", "bundle", "bundler", "rake"])
            if (!root.has(`/usr/bin/${name}`)) root.symlink(`/usr/bin/${name}`, `${name}3.3`);
        // where gems and scripts written for the image of this name look
        for (const folder of ["/usr/local/bundle", "/usr/local/bundle/bin"]) root.mkdir(folder, { mode: 0o1777 });
        root.symlink("/usr/local/bin/ruby", "/usr/bin/ruby3.3");
        root.write("/usr/local/etc/gemrc", "install: --no-document\nupdate: --no-document\n");
        finish(root);
    },
});

/** Documentation, types, tests, and what only people who work on Ruby itself use. */
function removeDevelopmentFiles(root: Tree): void {
    for (const gem of ["rbs", "typeprof", "debug", "net-telnet"])
        root.remove(
            ...["gems", "specifications", "specifications/default", "extensions/*/*"].map(
                folder => `${GEMS}/${folder}/${gem}-*`,
            ),
        );
    root.remove("/usr/lib/ruby/3.3.0/rdoc/generator/template", "/usr/bin/update_rubygems");
    root.remove("/usr/share/ri", "/usr/share/systemtap", "/usr/share/mime");
    for (const [path, { kind }] of [...root.walk(GEMS), ...root.walk("/usr/share/rubygems-integration")])
        if (
            kind === "folder"
                ? /\/(tests?|sig|doc|spec)$/.test(path)
                : kind === "file" && /\.(md|rdoc|ri|1)$/.test(path)
        )
            root.unlink(path);
}
