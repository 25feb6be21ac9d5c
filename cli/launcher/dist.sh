#!/bin/sh
# Packages and installs Muster with a Java runtime of its own. The class Launcher calls this script; JAVA_HOME names the JDK.
#
#   dist.sh package yes|no|ask VERSION          writes the archive, the Debian package and their checksums, and prints their paths
#   dist.sh install yes|no|ask VERSION PREFIX   installs into PREFIX
#
# Both have the layout of a prefix: bin/muster, lib/muster and share. In lib/muster, the launcher and its files stand where a checkout has them.
set -u
home=${0%/cli/launcher/dist.sh}
verb=$1 installing=$2 version=$3
java_home=$JAVA_HOME
. "$home/cli/launcher/jdk.sh"
. "$home/cli/launcher/packages.sh"
. "$home/cli/launcher/build.sh"
# The files are for all users.
umask 022
dist="$home/cli/target/dist"
name="muster-$version-linux-$(uname -m)"
log="$dist/dist.log"

# step TEXT COMMAND...: runs one step with its output in the log; exits if it fails.
step() {
    echo "muster: $1" >&2
    shift
    "$@" >>"$log" 2>&1 </dev/null && return 0
    tail -n 5 "$log" >&2
    echo "muster: that failed; the whole log is in $log" >&2
    exit 1
}

# shellcheck disable=SC2046 # the list has patterns
copy_files() {
    mkdir -p "$lib/lib" "$tree/bin" "$tree/share/man/man1" "$tree/share/bash-completion/completions" &&
        (cd "$home" && tar -cf - $(cat cli/launcher/installed-files.txt)) >"$dist/files.tar" &&
        tar -C "$lib" -xf "$dist/files.tar" && rm "$dist/files.tar" &&
        # The copy in a checkout may have its owner's passwords.
        sed -i 's/=.*/=change-me/' "$lib/k8s-manifests/postgres/passwords.env" &&
        cp "$home/cli/target/muster.jar" "$lib/lib/" &&
        ln -s ../lib/muster/muster "$tree/bin/muster"
}

# jdeps does not see the providers of character sets, which PostgreSQL's encodings need. Debian's JDKs replace the file of CA certificates, which
# jlink counts as a modification.
link_runtime() {
    modules=$("$java_home/bin/jdeps" --multi-release 25 --ignore-missing-deps --print-module-deps "$lib/lib/muster.jar") &&
        "$java_home/bin/jlink" --add-modules "$modules,jdk.charsets" --ignore-modified-runtime --strip-java-debug-attributes --no-header-files \
            --no-man-pages --output "$lib/runtime"
}

write_manual() {
    mvn -B -ntp -N -f "$home/pom.xml" -P manual dependency:copy@manual &&
        "$java_home/bin/java" -XX:TieredStopAtLevel=1 -cp "$lib/lib/muster.jar:$dist/tools/*" "$home/cli/launcher/ManualPages.java" "$dist/asciidoc" &&
        mvn -B -ntp -N -f "$home/pom.xml" -P manual asciidoctor:process-asciidoc@manual &&
        gzip -9 -n "$dist"/manual/*.1 && mv "$dist"/manual/*.1.gz "$tree/share/man/man1/" &&
        # The script names the folder of the installation, which is known only there.
        echo 'source <(muster completion)' >"$tree/share/bash-completion/completions/muster"
}

# The profile "built" compiles nothing. Its phase only lets the modules find each other.
write_copyright() {
    mvn -B -ntp -f "$home/pom.xml" -P built,licences test-compile license:add-third-party && mkdir -p "$tree/share/doc/muster" || return 1
    cat - "$home/cli/target/licences/THIRD-PARTY.txt" >"$tree/share/doc/muster/copyright" <<END
Muster $version

No licence has been chosen for Muster itself yet.

lib/muster/runtime is a Java runtime: $(sed -n 's/^\(IMPLEMENTOR\|JAVA_VERSION\)="\(.*\)"/\2/p' "$java_home/release" | paste -sd ' ' -).
Its licence: $(grep -m 1 . "$lib/runtime/legal/java.base/LICENSE" || echo 'see the JDK that it was made from').
That text, its exceptions and the terms of its parts are in lib/muster/runtime/legal.

lib/muster/lib/muster.jar contains the libraries below, each with the licence that it declares.
The notices that they carry, also of code that they embed, are in that jar's META-INF.
END
}

# Machine code in the cache would suit only processors like this machine's.
train_runtime() {
    target="$lib/lib"
    train "$lib/runtime" -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching
    # This record names the path of the runtime, which an installation does not need.
    rm "$target/muster.aot.jdk"
}

# build_tree: sets tree to a new folder with everything that an installation has.
build_tree() {
    require_jdk muster "$installing" jlink && require muster "$installing" mvn flock || exit 1
    export JAVA_HOME="$java_home"
    exec 8>"$home/cli/target/build.lock" && flock 8 || exit 1
    tree="$dist/$name" lib="$dist/$name/lib/muster"
    rm -rf "$dist" && mkdir "$dist" || exit 1
    step "copying the program and its files" copy_files
    step "linking a Java runtime" link_runtime
    step "writing the manual pages" write_manual
    step "listing the licences" write_copyright
    step "creating the start-up cache" train_runtime
    chmod -R u+w,a+rX,go-w "$tree"
    rm -rf "$dist/tools" "$dist/asciidoc" "$dist/manual"
}

# The package recommends no server: apt would install and start it.
write_deb() {
    root="$dist/deb"
    mkdir -p "$root/DEBIAN" && cp -al "$tree" "$root/usr" || return 1
    cat >"$root/DEBIAN/control" <<END
Package: muster
Version: $version
Architecture: $architecture
Maintainer: The Muster project
Installed-Size: $(du -sk "$root/usr" | cut -f 1)
Depends: libc6, zlib1g, iproute2, nftables, socat
Suggests: etcd-server, etcd-client, postgresql, openssh-client
Section: admin
Priority: optional
Description: failure drills for etcd, PostgreSQL and K3s
 Muster injects a real fault, measures the outage from a client's side,
 recovers, and reports what the fault cost. It brings its own Java runtime.
END
    dpkg-deb --root-owner-group -Zgzip --build "$root" "$dist/$deb" && rm -rf "$root"
}

package() {
    build_tree
    files=$name.tar.gz
    step "writing the archive" tar -C "$dist" --owner=0 --group=0 --numeric-owner -czf "$dist/$files" "$name"
    if command -v dpkg-deb >/dev/null; then
        architecture=$(dpkg --print-architecture)
        deb="muster_${version}_$architecture.deb"
        step "writing the Debian package" write_deb
        files="$files $deb"
    else
        echo "muster: no Debian package, because this machine has no dpkg-deb" >&2
    fi
    rm -rf "$tree"
    for file in $files; do
        (cd "$dist" && sha256sum "$file" >"$file.sha256") || exit 1
        printf '%s\n' "$dist/$file" "$dist/$file.sha256"
    done
}

# Copies first, so that an earlier installation works until the new one is complete. The cache is valid only with the time of the jar.
install_into() {
    if [ -d "$home/runtime" ]; then tree=${home%/lib/muster}; else build_tree; fi
    new="$1/lib/.muster.new"
    rm -rf "$new" && mkdir -p "$1/lib" "$1/bin" "$1/share/doc/muster" "$1/share/man/man1" "$1/share/bash-completion/completions" &&
        cp -RP --preserve=mode,timestamps "$tree/lib/muster" "$new" &&
        rm -rf "$1/lib/muster" && mv "$new" "$1/lib/muster" &&
        ln -sfn ../lib/muster/muster "$1/bin/muster" &&
        cp "$tree"/share/man/man1/muster*.1.gz "$1/share/man/man1/" &&
        cp "$tree/share/doc/muster/copyright" "$1/share/doc/muster/" &&
        cp "$tree/share/bash-completion/completions/muster" "$1/share/bash-completion/completions/"
}

case $verb in
    package) package ;;
    install) install_into "$4" ;;
esac
