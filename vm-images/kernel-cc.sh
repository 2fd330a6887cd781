#!/bin/bash
# gcc for the kernel's build, with a precompiled header. Parsing the same headers again takes two thirds of the time of
# each file, and the kernel is the longest stage of the first start.
# PCH_FOLDER: where the header is kept. A file that does not compile with it is compiled without.
source=${*: -1}
case $source in
    block/*.c | crypto/*.c | drivers/*.c | fs/*.c | ipc/*.c | kernel/*.c | mm/*.c | net/*.c | security/*.c) ;;
    *) exec gcc "$@" ;;
esac
# A macro that precedes the includes is meant to change them. pr_fmt only prefixes the file's own log messages.
while read -r directive name _; do
    case $directive in
        '#include') break ;;
        '#define' | '#undef') [[ $name == pr_fmt* ]] || exec gcc "$@" ;;
    esac
done <"$source"

# The names of file and module differ in each call, so they are defined after the header, which must come first.
original=("$@") flags=() includes=() names=() output=()
while (($# > 1)); do
    case $1 in
        -DKBUILD_* | -D__KBUILD_*) name=${1#-D} && names+=("#define ${name/=/ }") ;;
        -include) includes+=("$1" "$2") && shift ;;
        -o) output+=("$1" "$2") && shift ;;
        -c | -S | -Wp,-MMD,*) output+=("$1") ;;
        *) flags+=("$1") ;;
    esac
    shift
done
header=$PCH_FOLDER/common.h
if [[ ! -e $header.gch ]]; then
    (
        flock 9
        [[ -e $header.gch ]] && exit
        printf '#include <%s>\n' linux/module.h net/sock.h >"$header"
        gcc "${flags[@]}" "${includes[@]}" -x c-header -o "$header.part" "$header" && mv "$header.part" "$header.gch"
    ) 9>"$header.lock"
fi
own=$PCH_FOLDER/$$.h
printf '%s\n' "${names[@]}" >"$own"
gcc -include "$header" "${flags[@]}" -include "$own" "${output[@]}" "$source" 2>/dev/null ||
    exec gcc "${original[@]}"
