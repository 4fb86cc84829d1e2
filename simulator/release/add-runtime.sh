#!/usr/bin/env bash
# add-runtime.sh ARCHIVE JDK: writes the archive for this platform beside the portable ARCHIVE.
# It has a Java runtime from the JDK, and only this platform's PostgreSQL.
set -euo pipefail

target="$(cd "$(dirname "$1")" && pwd)"
name="$(basename "$1" .tar.gz)"
jdk="$2"

case "$(uname -s)-$(uname -m)" in
    Linux-x86_64) platform=linux-x86_64 postgres=linux-amd64 ;;
    Linux-aarch64) platform=linux-aarch64 postgres=linux-arm64v8 ;;
    Darwin-*) platform="macos-$(uname -m)" postgres=darwin-arm64v8 ;; # The macOS build holds universal binaries.
    *)
        echo "add-runtime.sh: there is no PostgreSQL for $(uname -sm), so only the portable archive was built" >&2
        exit 0
        ;;
esac

work="$(mktemp -d "$target/platform-XXXXXX")"
trap 'rm -rf "$work"' EXIT
tar -xzf "$target/$name.tar.gz" -C "$work"
cd "$work/$name"
find serve -name 'embedded-postgres-*.jar' ! -name "*-$postgres-*" -delete
rm dsqlsim.cmd Dockerfile

# jdeps cannot see the service providers for TLS, character sets and socket options, or the signal handlers.
modules="$("$jdk/bin/jdeps" --multi-release 25 --ignore-missing-deps --print-module-deps dsqlsim.jar serve/dsqlsim-serve-*.jar serve/xz-*.jar drill/*.jar)"
"$jdk/bin/jlink" --add-modules "$modules,jdk.charsets,jdk.net,jdk.unsupported" --strip-java-debug-attributes --no-header-files --no-man-pages --output runtime
# The archive of the JDK's own classes shortens every start.
env -u JAVA_TOOL_OPTIONS -u JDK_JAVA_OPTIONS -u _JAVA_OPTIONS runtime/bin/java -XX:+UseSerialGC -Xshare:dump > /dev/null

chmod -R u+w,go+rX .
tar -czf "$work/archive" -C "$work" "$name"
mv "$work/archive" "$target/$name-$platform.tar.gz"
