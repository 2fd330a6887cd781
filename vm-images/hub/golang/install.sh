# Makes /usr/local/go out of Debian's packages. Runs in the build, on the host's CPU.
. /common/packages.sh
export HOME=/tmp/home GOCACHE=/tmp/cache GOFLAGS=-buildvcs=false
mkdir -p /tmp/build/pkg "$HOME"
for file in /packages/*.deb; do dpkg-deb -x "$file" /tmp/files; done
shared=/tmp/files/usr/share/go-1.24
own=/tmp/files/usr/lib/go-1.24
cp -r "$shared/src" "$own/bin" "$own/VERSION" /tmp/build
cp -r "$shared/pkg/include" "$own/pkg/tool" /tmp/build/pkg

# Compiler and linker for one processor are a quarter smaller. What they make has no debug information: it doubles the linker's
# work.
cd /tmp/build/src
others='386|x86|arm|arm64|loong64|mips|mips64|ppc64|riscv64|s390x|wasm'
sed -i -E "/^\t\"cmd\/compile\/internal\/($others)\"/d; /^\t\"($others|mipsle|mips64le|ppc64le)\": /d" cmd/compile/main.go
sed -i -E "/^\t\"cmd\/link\/internal\/($others)\"/d; /^\tcase \"($others)\"/,/Init\(\)/d" cmd/link/main.go
perl -0pi -e 's/(\n\tswitch arch \{).*?(\n\tcase "amd64":.*?)\n\tcase .*?(\n\tdefault:\n\t\tctxt\.Diag\("arch )/$1$2$3/s' cmd/compile/internal/ssa/config.go
sed -i 's/Flag.Dwarf = buildcfg.GOARCH != "wasm"/Flag.Dwarf = false/' cmd/compile/internal/base/flag.go
sed -i 's|\*FlagW = \*FlagS // -s implies.*|*FlagW = true|' cmd/link/internal/ld/main.go
# git is a missing command here, and a build in a copied repository would fail when it asks git for the commit
sed -i -E 's/^(\tBuildBuildvcs +=) "auto"/\1 "false"/' cmd/go/internal/cfg/cfg.go
grep -q 'BuildBuildvcs *= "false"' cmd/go/internal/cfg/cfg.go
cp /sandbox.go cmd/go/

# installgoroot: the compiled library lies beside its source, not in the build cache, which a Dockerfile may cover with a mount
go=/usr/local/go
mkdir -p "$go/bin" "$go/pkg/tool/linux_amd64"
build() { GOROOT=/tmp/build /tmp/build/bin/go build -trimpath -pgo=off -ldflags='-s -w -X=runtime.godebugDefault=installgoroot=all' -o "$@"; }
build "$go/bin/" cmd/go cmd/gofmt
build "$go/pkg/tool/linux_amd64/" cmd/compile cmd/link cmd/asm

# go.lab has no checksum database, and go.sum is checked all the same
printf 'GOPROXY=http://go.lab\nGOSUMDB=off\nGOTOOLCHAIN=local\n' >"$go/go.env"
cp "$own/VERSION" "$go"
cp -r "$shared/pkg/include" "$go/pkg"
cp -r "$shared/src" "$go"
cd "$go/src"
rm -r cmd internal/trace runtime/race
find . -name '*_test.go' -delete
find . -name '*.syso' -delete
find . -name testdata -type d -prune -exec rm -r {} +
# sources for other systems and processors
"$go/bin/go" list -e -f '{{$d := .Dir}}{{range .IgnoredGoFiles}}{{$d}}/{{.}}
{{end}}{{range .IgnoredOtherFiles}}{{$d}}/{{.}}
{{end}}' std | grep . | grep -v netgo_on | sort -u | xargs rm

# What web servers, command-line tools and their tests need, with all that this needs. The rest is compiled when it is used.
"$go/bin/go" install $("$go/bin/go" list -deps net/http net/http/httptest html/template encoding/json encoding/xml encoding/csv encoding/gob \
    database/sql log/slog testing os/exec os/signal os/user regexp flag embed crypto/md5 text/tabwriter container/heap container/list io/ioutil \
    net/rpc math/rand/v2 | grep -v '^unsafe$')

mkdir -p /go/src /go/bin /root/.config/go/telemetry
chmod -R 1777 /go
echo off >/root/.config/go/telemetry/mode

add_adduser
explain_missing_commands

# a program compiles, and nothing of the library with it
mkdir /tmp/try
cd /tmp/try
printf 'module try\n\ngo 1.24\n' >go.mod
printf 'package main\n\nimport "net/http"\n\nfunc main() { println(http.StatusOK) }\n' >main.go
[ "$(GOFLAGS= GOCACHE=/tmp/empty "$go/bin/go" build -v -o try . 2>&1)" = try ]
[ "$(./try 2>&1)" = 200 ]
cd /
rm -rf /tmp/*
