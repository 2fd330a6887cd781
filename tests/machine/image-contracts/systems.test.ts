/** The promises of the images that programs are made in: systems, languages, compilers. */
// @tests-packs core alpine-like apt python-full node gcc golang go-modules openjdk ruby conda
import { keepPromises } from "./test-contracts";
import { alpineCommands, debiansAdduser, has } from "./contracts";

const PROBES =
    "busybox httpd -p 8123 -h /tmp && /bin/nc -zvw2 127.0.0.1 8123 2>&1 | grep open && ! /bin/nc -z -w 2 127.0.0.1 8124";

keepPromises([
    {
        ref: "hello-world",
        outside: { "greets, and ends with 0": "docker run --rm hello-world | grep '^Hello from Docker!'" },
    },
    {
        ref: "busybox",
        inside: {
            "the applets of both builds": has(
                "su passwd login ash ar awk base64 bc dc bunzip2 bzip2 cal cmp cpio crond crontab cttyhack dd devmem df diff dos2unix dpkg dpkg-deb du ed env expand expr factor fallocate find fold free ftpget ftpput getopt getty grep gzip head hexdump hostname httpd hwclock id install ip ipcalc kill killall less link logger logread losetup ls lzma md5sum microcom mkfifo mktemp more mount mv nc netstat nl nproc nsenter nslookup od patch pidof ping ping6 printf ps rdate readlink realpath renice reset rev rpm rpm2cpio run-parts sed seq setpriv setsid sha1sum sha256sum sha3sum shred shuf sort ssl_client start-stop-daemon stat strings stty sync sysctl syslogd tac tail tar taskset tee telnet telnetd tftp time timeout top touch tr traceroute tty tunctl ubirename udhcpc udhcpd uniq unix2dos unlzma unshare unxz unzip uptime usleep uudecode uuencode vi watch wc wget xargs xxd xz xzcat yes zcat printenv",
            ),
            "it has 270 applets": "[ $(busybox --list | wc -l) -ge 270 ]",
            "nc probes a port with -z": PROBES,
            "one static program": "[ ! -e /lib ]",
            "printenv prints the variables that are set": "[ $(A=1 printenv A) = 1 ] && ! printenv UNSET",
            "users and groups are added and removed":
                "addgroup -g 77 crew && adduser -D -u 1000 me && addgroup me crew && addgroup me crew && grep -x crew:x:77:me /etc/group && [ $(stat -c %U /home/me) = me ] && ! delgroup me && deluser me && ! grep -w me /etc/passwd /etc/group /etc/shadow && delgroup crew && ! adduser -D a:b",
            "pkill says that it is missing":
                "pkill me 2>/tmp/said; [ $? = 127 ] && grep 'smaller build of BusyBox' /tmp/said",
            "the users and groups that Dockerfiles name":
                "[ $(id -u www-data) = 33 ] && [ $(id -u nobody) = 65534 ] && grep -q ^users: /etc/group && grep -q ^wheel: /etc/group",
            folders: "[ -d /root ] && [ -d /home ] && [ -d /var/www ] && [ -k /tmp ] && [ -x /usr/bin/env ]",
            "letters of other languages are letters with LANG":
                "[ \"$(printf 'gr\\303\\274n\\n' | LANG=C.UTF-8 wc -m)\" = 5 ]",
            "httpd serves, wget fetches by name":
                'mkdir /tmp/w && echo hi >/tmp/w/index.html && httpd -p 8000 -h /tmp/w && [ "$(wget -qO- http://localhost:8000/)" = hi ]',
            "awk, sed, tar and gzip do what they are for":
                "cd /tmp && echo a b | awk '{ print $2 }' | sed s/b/c/ | grep -q c && tar -czf x.tgz w && tar -tzf x.tgz | grep -q w/index.html",
        },
        outside: {
            "its label says whose build it is":
                "[ $(docker run --rm busybox busybox | head -n 1 | grep -cF '(Debian ') = $(docker inspect -f '{{.Config.Labels}}' busybox | grep -c busybox-static) ]",
        },
    },
    {
        ref: "debian:trixie-slim",
        inside: {
            "Debian's smallest system": `${has("bash apt-get dpkg useradd groupadd find sed awk tar gzip perl setpriv")} && . /etc/os-release && [ $VERSION_CODENAME = trixie ]`,
            "what Debian 13's image lacks is not found":
                "for name in adduser addgroup ps curl wget ping python3 sudo vi apk; do ! command -v $name || exit 1; done",
            "the files that Dockerfiles edit or delete":
                "sed -i s/a/a/ /etc/apt/sources.list.d/debian.sources && rm /etc/apt/apt.conf.d/docker-clean && { policy-rc.d; [ $? = 101 ]; }",
            "no package lists: apt-get update comes first": '[ -z "$(find /var/lib/apt/lists -type f -size +0)" ]',
            "the sandbox's authority is among those that it trusts":
                "[ -s /usr/local/share/ca-certificates/drydock.crt ] && [ -s /etc/ssl/certs/ca-certificates.crt ]",
        },
    },
    {
        ref: "alpine-like",
        inside: {
            "nc probes a port with -z": PROBES,
            ...alpineCommands,
            "apk says what is not here, and ends with 1":
                "apk add --no-cache rust 2>/tmp/said; [ $? = 1 ] && grep -q 'rust (no such package)' /tmp/said && grep -q 'rust is not in this sandbox' /tmp/said",
            "a set of packages comes and goes by its name":
                "apk add --no-cache --virtual .build-deps tree 'jq=1.7-r0' 2>/tmp/said && grep -q 'the version is not chosen' /tmp/said && jq --version && apk del .build-deps && ! apk info -e jq && ! ls /var/cache/apk/ | grep Packages",
            "what another set needs stays":
                "apk update && apk add -q --virtual .a jq && apk add -q jq && apk del .a && apk info -e jq && apk search jq | grep jq && apk list jq | grep jq && rm -rf /var/cache/apk/*",
            "su-exec and gosu come with apk":
                "apk add --no-cache su-exec gosu && adduser -D you && [ $(su-exec you id -un) = you ] && [ $(gosu you id -un) = you ]",
            "dpkg's records are in order": "dpkg --audit && apt-get check",
            "it does not pass for Alpine": "[ ! -e /etc/alpine-release ]",
        },
    },
    {
        ref: "python:3.13-slim",
        inside: {
            "programs by the names that Dockerfiles use": has("python python3 python3.13 pip pip3 pydoc pydoc3"),
            ...debiansAdduser,
            "/usr/local/bin/python, as scripts begin":
                "/usr/local/bin/python -c 'import sys; assert sys.version_info[:2] == (3, 13)'",
            "the standard library":
                "python -c 'import sqlite3, ssl, zlib, bz2, lzma, ctypes, asyncio, venv, http.server, curses, readline, decimal, uuid, zoneinfo'",
            "pip installs into this system, from python.lab":
                "! ls /usr/lib/python3*/EXTERNALLY-MANAGED 2>/dev/null && pip install --no-deps -v itsdangerous | grep python.lab && python -c 'import itsdangerous'",
            "Python takes the bytecode of its library and of pip":
                "python -v -m pip --version 2>/tmp/log && grep -q 'code object from .*pyc' /tmp/log && ! grep 'code object from .*py$' /tmp/log",
            "pip's start table fits this Python, and has what it would compile":
                "python -c 'import _pip_start as s, _sre, re, os; patterns, modules, _ = s.read_table(s.TABLE); assert len(patterns) > 200 and len(modules) > 450; assert all(_sre.compile(p, *w) == re.compile(p, f) for (p, f), w in patterns.items()); assert all(os.path.isfile(f) for f, _ in modules.values())'",
            "a virtual environment, without pip":
                "python -m venv /tmp/v && /tmp/v/bin/pip --version | grep -q /tmp/v && /tmp/v/bin/python -c 'import sys; assert sys.prefix == \"/tmp/v\"'",
        },
    },
    {
        ref: "python:3.13",
        inside: {
            ...debiansAdduser,
            "python3-config is the real one": "python3-config --includes | grep -e -I && python-config --prefix",
            "apt replaces a missing command": "apt-get update && apt-get install -y file && file /etc | grep directory",
            "a missing command gives way to one that is later in PATH":
                "mkdir /tmp/own && printf '#!/bin/sh\\necho \"own $1\"' >/tmp/own/hg && chmod +x /tmp/own/hg && PATH=$PATH:/tmp/own hg 'a b' | grep -x 'own a b'",
        },
    },
    {
        ref: "node:20-slim",
        inside: {
            programs: `${has("node nodejs npm npx bash")} && [ -x /usr/local/bin/node ]`,
            "the user node is 1000 and has a home": "[ $(id -u node) = 1000 ] && [ -d /home/node ]",
            "whole modules, and German":
                'node -e \'require("node:crypto").createHash("sha256"); require("node:zlib"); require("node:worker_threads"); fetch; if (new Intl.NumberFormat("de").format(1.5) !== "1,5") throw 1\'',
            "the entrypoint runs a script that is named alone":
                "cd /tmp && echo 'console.log(6 * 7)' >a.js && [ $(docker-entrypoint.sh a.js) = 42 ]",
            "npm asks node.lab": "[ $(npm config get registry) = http://node.lab/ ]",
            "yarn asks node.lab": "[ $(yarn config get registry) = http://node.lab/ ]",
            "Corepack, adduser, and yarn in its versioned folder": `${has("corepack adduser /usr/local/bin/nodejs")} && [ $(/opt/yarn-v$YARN_VERSION/bin/yarn --version) = $YARN_VERSION ]`,
            "the entrypoint runs a script with a path that is not executable":
                "echo 'console.log(6 * 7)' >/tmp/b.js && [ $(docker-entrypoint.sh /tmp/b.js) = 42 ]",
        },
    },
    {
        ref: "gcc",
        inside: {
            programs: has("gcc cc g++ c++ make ld as ar objdump nm strip readelf"),
            C: "cd /tmp && printf '#include <stdio.h>\\n#include <math.h>\\nint main(int n, char **v) { printf(\"%%.0f\\\\n\", sqrt(n * 4)); }\\n' >a.c && gcc -O2 -Wall -o a a.c -lm && [ $(./a) = 2 ]",
            "C, in a program that needs no library": "cd /tmp && gcc -static -o s a.c -lm && [ $(./s) = 2 ]",
            "C++": "cd /tmp && printf '#include <vector>\\n#include <cstdio>\\nint main() { std::vector<int> v{1, 2}; std::printf(\"%%zu\\\\n\", v.size()); }\\n' >b.cpp && g++ -std=c++20 -o b b.cpp && [ $(./b) = 2 ]",
            "C++ with streams, in a program that needs no library":
                "cd /tmp && printf '#include <iostream>\\nint main() { std::cout << 2; }\\n' >c.cpp && g++ -static -o c c.cpp && [ $(./c) = 2 ]",
        },
    },
    {
        ref: "golang:1.24",
        inside: {
            "programs and folders by the names that Dockerfiles use": `${has("go gofmt")} && [ $PWD = /go ] && [ $(go env GOROOT) = /usr/local/go ] && [ $(go env GOPATH) = /go ] && [ -d /go/src ]`,
            "a web server: nothing but the program is compiled":
                'mkdir /tmp/web && cd /tmp/web && go mod init web && printf \'package main\\nimport "net/http"\\nfunc main() { println(http.StatusOK) }\\n\' >main.go && [ "$(go build -v -o web . 2>&1)" = web ] && ./web 2>&1 | grep 200',
            "flags for another processor are left out, and that is said":
                "cd /tmp/web && GOARCH=arm64 go build -a -installsuffix cgo -o web . 2>/tmp/said && ./web && grep 'Building for amd64' /tmp/said && grep 'leaving out -a' /tmp/said",
            ...debiansAdduser,
            "a build in a repository does not ask the missing git": "cd /tmp/web && mkdir .git && go build -o web .",
            "go test":
                "cd /tmp/web && printf 'package main\\nimport \"testing\"\\nfunc TestIt(t *testing.T) {}\\n' >main_test.go && go test . | grep ok",
            "modules come from go.lab, with everybody's hashes":
                "cd /tmp/web && go get github.com/gorilla/mux && grep 'mux v1.8.1 h1:TuBL49tXwgrFYWhqrNgrUNEY92u81SPhu7sTdzQEiWY=' go.sum",
        },
    },
    {
        ref: "mambaorg/micromamba:2",
        inside: {
            "an ordinary user installs from conda.lab into the base environment":
                "[ $(id -un) = mambauser ] && micromamba install -y -n base libzlib && ls /opt/conda/lib/libz.so.1",
            "the entrypoint activates it": "[ $(_entrypoint.sh printenv CONDA_PREFIX) = /opt/conda ]",
        },
    },
    {
        ref: "openjdk:21",
        inside: {
            programs: `${has("java javac jar jshell keytool jcmd jps jstack jdeps bash")} && [ -x $JAVA_HOME/bin/java ]`,
            "jlink explains itself by its full path too": "$JAVA_HOME/bin/jlink 2>&1 | grep 'no module files'",
            "compiles and runs a class that uses what the desktop has without a screen": `mkdir -p /tmp/j && cd /tmp/j && cat >A.java <<'JAVA'
import java.beans.PropertyChangeSupport;
import java.util.logging.Logger;
class A {
    public static void main(String[] a) throws Exception {
        new PropertyChangeSupport(a);
        Logger.getLogger("a").info("logged");
        javax.imageio.ImageIO.write(new java.awt.image.BufferedImage(2, 2, 1), "png", new java.io.File("a.png"));
        System.out.println(java.awt.GraphicsEnvironment.isHeadless());
    }
}
JAVA
[ "$(java A.java)" = true ] && [ -s a.png ]`,
        },
    },
    {
        ref: "ruby:3.3",
        inside: {
            programs: `${has("ruby gem bundle bundler irb rake erb")} && [ -x /usr/local/bin/ruby ]`,
            "the standard library, and WEBrick":
                "ruby -rjson -ryaml -ropenssl -rsocket -rnet/http -rerb -rcsv -rzlib -rset -rbigdecimal -rfiddle -rwebrick -e 'exit RUBY_VERSION.start_with?(%(3.3.))'",
            "the gems for web servers load, and irb and rake start":
                "ruby -rsinatra/base -rredis -rpuma -e '' && irb --version && rake --version",
            "bundle takes the gems that are here": `mkdir /tmp/g && cd /tmp/g && printf 'source "https://rubygems.org"\\ngem "sinatra"\\ngem "puma"\\ngem "rackup"\\n' >Gemfile && bundle install && bundle exec ruby -e 'require "sinatra/base"'`,
            "gem says what is here already, and what is not":
                "gem install sinatra && ! gem install rails 2>/tmp/said && grep 'rails is not in this sandbox' /tmp/said && gem install thin | grep 'puma, which is here'",
        },
    },
]);
