#!/bin/bash
# Starts PostgreSQL. The first start copies the image's cluster into the data folder and sets it up:
#   POSTGRES_PASSWORD                    the superuser's password; needed, unless POSTGRES_HOST_AUTH_METHOD=trust
#   POSTGRES_USER, POSTGRES_DB           the superuser's name (postgres) and a database (the user's name)
#   POSTGRES_INITDB_ARGS                 makes a new cluster with initdb and these options: a minute of an emulated CPU
#   POSTGRES_HOST_AUTH_METHOD            how clients from other addresses log in (scram-sha-256)
#   POSTGRES_INITDB_WALDIR               a folder of its own for the write-ahead log
#   /docker-entrypoint-initdb.d/*        scripts and SQL that run once, in the order of their names
# The first four may come from a file each: POSTGRES_PASSWORD_FILE and so on.

# No -u: users' scripts are sourced into this shell.
set -eo pipefail
shopt -s nullglob

case $1 in -*) set -- postgres "$@" ;; esac
[ "$1" = postgres ] || exec "$@"
for argument; do
    case $argument in -\? | --help | --describe-config | -V | --version) exec "$@" ;; esac
done

fail() {
    printf '%s\n' "$@" >&2
    exit 1
}

# Before root is given up, since a secret may be readable by root alone.
for variable in POSTGRES_{PASSWORD,USER,DB,INITDB_ARGS}; do
    file=${variable}_FILE
    [ -n "${!file}" ] || continue
    [ -z "${!variable}" ] || fail "error: both $variable and $file are set (but are exclusive)"
    value=$(<"${!file}")
    export "$variable=$value"
    unset "$file"
done
export POSTGRES_PASSWORD=$POSTGRES_PASSWORD POSTGRES_USER=${POSTGRES_USER:-postgres}
export POSTGRES_DB=${POSTGRES_DB:-$POSTGRES_USER}

# Since 18, the official image has its volume at /var/lib/postgresql. A mount there would be hidden by this image's own volume.
follow_mounts() {
    local old=/var/lib/postgresql/data source target at_parent='' at_old=''
    [ "$PGDATA" = $old ] && [ ! -s $old/PG_VERSION ] || return 0
    while read -r _ _ _ source target _; do
        [ "$target" != /var/lib/postgresql ] || at_parent=1
        [[ $target != "$old" || $source =~ /[0-9a-f]{64}/_data$ ]] || at_old=1
    done </proc/self/mountinfo
    local asked=${DRYDOCK_STAND_IN_FOR-}
    # a tag without a version, such as latest or alpine, is the newest
    [[ -z $asked || $asked == *:[0-9]* ]] || asked=postgres:18
    if [[ $asked =~ :(1[89]|[2-9][0-9])([^0-9]|$) ]]; then
        [ -z "$at_old" ] || fail "Error: in 18+, these Docker images keep their data in a folder for each major version." \
            "       Move the mount from $old (unused mount/volume) to /var/lib/postgresql."
        [ -z "$at_parent" ] || PGDATA=/var/lib/postgresql/${BASH_REMATCH[1]}/docker
    elif [[ -n $at_parent && -z $at_old && $EUID != 0 ]]; then # once, although root runs this too
        echo "Warning: the mount at /var/lib/postgresql will not keep the data. This is PostgreSQL 17, so mount $old." >&2
    fi
}
follow_mounts

# the server refuses to run as root
if [ $EUID = 0 ]; then
    for folder in "$PGDATA" ${POSTGRES_INITDB_WALDIR:+"$POSTGRES_INITDB_WALDIR"}; do
        mkdir -p "$folder"
        chmod 00700 "$folder" || true
        find "$folder" /run/postgresql ! -user postgres -exec chown postgres {} +
    done
    HOME=/var/lib/postgresql exec setpriv --reuid=postgres --regid=postgres --init-groups "$0" "$@"
fi
mkdir -p "$PGDATA"
chmod 00700 "$PGDATA" || true

sql_string() { printf "'%s'" "${1//\'/\'\'}"; }
sql_name() { printf '"%s"' "${1//\"/\"\"}"; }

# initdb and the single-user mode need a name for the process's user, which `docker run --user 1234` lacks.
with_user_name() {
    if id -un &>/dev/null; then
        "$@"
    else
        local passwd
        passwd=$(mktemp)
        echo "postgres:x:$EUID:$(id -g)::$PGDATA:/bin/false" >"$passwd"
        LD_PRELOAD=libnss_wrapper.so NSS_WRAPPER_PASSWD=$passwd NSS_WRAPPER_GROUP=/etc/group "$@"
        rm "$passwd"
    fi
}

# Two line ends close a statement. Starting a server and a client would cost more than the rest of the first start.
run_alone() { with_user_name postgres --single -j -c exit_on_error=on postgres >/dev/null; }

create_database() {
    case $POSTGRES_DB in postgres | template[01]) ;; *) printf 'CREATE DATABASE %s;\n\n' "$(sql_name "$POSTGRES_DB")" ;; esac
}

copy_cluster() {
    # initdb reads one line of the password, without its line end
    local password=${POSTGRES_PASSWORD%%$'\n'*}
    password=${password%$'\r'}
    # The folder was empty. Like initdb, leave no half of a cluster, which would pass for a database at the next start.
    trap 'find "$PGDATA" -mindepth 1 -delete' EXIT
    (umask 077 && cp -R /usr/share/postgresql/17/cluster/. "$PGDATA")
    {
        # the bootstrap user cannot rename itself by ALTER ROLE
        [ "$POSTGRES_USER" = postgres ] || printf 'UPDATE pg_authid SET rolname = %s WHERE oid = 10;\n\n' "$(sql_string "$POSTGRES_USER")"
        [ -z "$password" ] || printf 'ALTER ROLE %s PASSWORD %s;\n\n' "$(sql_name "$POSTGRES_USER")" "$(sql_string "$password")"
        create_database
    } | run_alone
    if [ -n "$POSTGRES_INITDB_WALDIR" ]; then
        mkdir -p "$POSTGRES_INITDB_WALDIR"
        mv "$PGDATA/pg_wal/"* "$POSTGRES_INITDB_WALDIR/"
        rmdir "$PGDATA/pg_wal"
        ln -s "$POSTGRES_INITDB_WALDIR" "$PGDATA/pg_wal"
    fi
    trap - EXIT
}

run_initdb() {
    local options
    eval "options=($POSTGRES_INITDB_ARGS)"
    with_user_name initdb --username="$POSTGRES_USER" --pwfile=<(printf '%s\n' "$POSTGRES_PASSWORD") \
        ${POSTGRES_INITDB_WALDIR:+--waldir="$POSTGRES_INITDB_WALDIR"} "${options[@]}"
    create_database | run_alone
}

is_occupied() { [ -d "$1" ] && [ -n "$(ls -A "$1")" ]; }

# Sourced scripts call these.
docker_process_sql() {
    PGHOST='' PGHOSTADDR='' psql --username="$POSTGRES_USER" --dbname="$POSTGRES_DB" --no-password --no-psqlrc --set=ON_ERROR_STOP=1 "$@"
}
# shellcheck disable=SC2034
psql=(docker_process_sql)

# run_files OPTION...: runs the user's files against a server that has these options and listens on its socket only.
# If one fails, the cluster stays, and the next start skips the rest, as with the official image.
run_files() {
    local init_files=(/docker-entrypoint-initdb.d/*) init_file
    [ ${#init_files[@]} -gt 0 ] || return 0
    local -x PGPASSWORD=${PGPASSWORD:-$POSTGRES_PASSWORD}
    pg_ctl --options="${*@Q} -c listen_addresses='' -p ${PGPORT:-5432}" --timeout=600 --wait start
    for init_file in "${init_files[@]}"; do
        case $init_file in
            *.sh) if [ -x "$init_file" ]; then echo "$0: running $init_file"; else echo "$0: sourcing $init_file"; fi ;;
            *.sql | *.sql.gz | *.sql.xz | *.sql.zst) echo "$0: running $init_file" ;;
            *) echo "$0: ignoring $init_file" ;;
        esac
        # shellcheck source=/dev/null
        case $init_file in
            *.sh) if [ -x "$init_file" ]; then "$init_file"; else . "$init_file"; fi ;;
            *.sql) docker_process_sql --file="$init_file" ;;
            *.sql.gz) gunzip -c "$init_file" | docker_process_sql ;;
            # apt decompresses these, so the image needs neither xz nor zstd
            *.sql.xz | *.sql.zst) /usr/lib/apt/apt-helper cat-file "$init_file" | docker_process_sql ;;
        esac
    done
    pg_ctl --mode=fast --timeout=600 --wait stop
}

if [ -s "$PGDATA/PG_VERSION" ]; then
    printf '\n%s\n\n' "PostgreSQL Database directory appears to contain a database; Skipping initialization"
    exec "$@"
fi

if [ "$POSTGRES_HOST_AUTH_METHOD" = trust ]; then
    echo 'WARNING: POSTGRES_HOST_AUTH_METHOD has been set to "trust", so whoever reaches the port gets in without a password.' >&2
elif [ -z "$POSTGRES_PASSWORD" ]; then
    fail "Error: Database is uninitialized and superuser password is not specified." \
        "       Name one:  docker run -e POSTGRES_PASSWORD=<password> -d postgres:17" \
        "       POSTGRES_HOST_AUTH_METHOD=trust lets everybody in without one; that is for experiments only."
fi
# an unreadable folder would look empty
ls /docker-entrypoint-initdb.d/ >/dev/null
# What initdb would refuse goes to it too, for the message that users can look up.
if [[ -n $POSTGRES_INITDB_ARGS || $POSTGRES_USER == pg_* || ! -O $PGDATA ]] || is_occupied "$PGDATA" || is_occupied "$POSTGRES_INITDB_WALDIR"; then
    run_initdb
else
    copy_cluster
fi
printf 'host all all all %s\n' "${POSTGRES_HOST_AUTH_METHOD:-scram-sha-256}" >>"$PGDATA/pg_hba.conf"
run_files "${@:2}"
printf '\n%s\n\n' "PostgreSQL init process complete; ready for start up."
exec "$@"
