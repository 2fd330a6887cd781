# For the images that are made of Debian's packages. Their install.sh runs in the emulator:  . /common/packages.sh
export DEBIAN_FRONTEND=noninteractive

# What packages would ask goes to a copy: the base's file of all questions, 800 KB, would be in the layer once more.
mkdir /tmp/debconf
cp /var/cache/debconf/*.dat /tmp/debconf
sed 's|/var/cache/debconf|/tmp/debconf|' /etc/debconf.conf >/tmp/debconf.conf
export DEBCONF_SYSTEMRC=/tmp/debconf.conf

# All of /packages. The base's policy-rc.d keeps services from starting.
install_packages() {
    apt-get install -qq -y --no-install-recommends -o Dpkg::Use-Pty=0 /packages/*.deb
}

# drop_packages NAME...: takes away what others name as a need and no container needs, and strikes it from the others' needs, so
# that apt finds all in order when a student installs something.
drop_packages() {
    dpkg --purge --force-depends "$@" 2>&1 | grep -v -e '^dpkg: warning' -e 'depends on' -e 'but it is to be' -e '^(Reading' || true
    awk -v names="$*" '
        BEGIN { count = split(names, list, " "); for (i = 1; i <= count; i++) gone[list[i]] = 1 }
        # the first of two readings: what is there
        NR == FNR { if ($1 == "Package:") there[$2] = 1; next }
        /^(Pre-)?Depends: / {
            field = $1; kept = ""
            count = split(substr($0, length(field) + 2), needs, /, */)
            for (i = 1; i <= count; i++) {
                struck = met = 0
                choices = split(needs[i], choice, / *[|] */)
                for (j = 1; j <= choices; j++) { name = choice[j]; sub(/[ :(].*/, "", name); if (name in gone) struck = 1; else if (name in there) met = 1 }
                if (met || !struck) kept = kept (kept == "" ? "" : ", ") needs[i]
            }
            if (kept != "") print field, kept
            next
        }
        { print }' /var/lib/dpkg/status /var/lib/dpkg/status >/var/lib/dpkg/status.new
    mv /var/lib/dpkg/status.new /var/lib/dpkg/status
}

# Nobody but the sandbox's own authority can sign anything here. A JVM would take seconds to parse Debian's 149 others.
trust_only_the_sandbox_in_java() {
    rm /etc/ssl/certs/java/cacerts
    keytool -importcert -noprompt -alias drydock -file /usr/local/share/ca-certificates/drydock.crt \
        -keystore /etc/ssl/certs/java/cacerts -storetype JKS -storepass changeit
}

# jlink, for a JVM that uses only its quick compiler: an emulated processor has to translate all that a compiler writes once more.
link_java() {
    jlink --add-options=-XX:+NeverActAsServerClassMachine "$@"
}
