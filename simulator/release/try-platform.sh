#!/usr/bin/env bash
# try-platform.sh ARCHIVE: tests the platform archive beside the portable ARCHIVE, without root rights and without Java.
# It needs Node.js and npm.
set -euo pipefail

fail() {
    echo "try-platform.sh: $*" >&2
    exit 1
}

archive="$(echo "${1%.tar.gz}"-*.tar.gz)"
[ -f "$archive" ] || fail "the platform archive is missing"
command -v npm > /dev/null || fail "npm is missing. Install Node.js 26 or newer."
place="$(mktemp -d)"
trap 'chmod -R u+w "$place"; rm -rf "$place"' EXIT
chmod 755 "$place"

mkdir "$place/bin" "$place/home" "$place/tmp" "$place/with space"
tar -xzf "$archive" -C "$place/with space" --strip-components 1
release="$place/with space"
builds=("$release"/serve/embedded-postgres-*.jar)
[ "${#builds[@]}" = 1 ] || fail "expected one PostgreSQL build, found ${#builds[@]}"
cp -R "$release/example-node" "$place/data"
(cd "$place/data" && npm install --silent --no-audit --no-fund --ignore-scripts)
DSQLSIM_PREPARE=1 "$release/dsqlsim" --version > "$place/out"
chmod -R a-w "$release"

for tool in bash sh env dirname readlink stty cut cksum mktemp mv rm sleep; do
    ln -s "$(command -v "$tool")" "$place/bin/$tool"
done
# Copies, because Node.js may be installed in a folder that only this user can read.
cp "$(node -p process.execPath)" "$place/bin/node"
cp -R "$(dirname "$(readlink -f "$(command -v npm)")")/.." "$place/npm"
ln -s "$place/npm/bin/npm-cli.js" "$place/bin/npm"
ln -s "$release/dsqlsim" "$place/bin/dsqlsim"

# By default, npm leaves its compile cache among the temporary files.
as_user=(env -i "PATH=$place/bin" "HOME=$place/home" "TMPDIR=$place/tmp" "NODE_COMPILE_CACHE=$place/home/node" npm_config_update_notifier=false)
if [ "$(id -u)" = 0 ]; then
    chown -R 65534 "$place/home" "$place/tmp" "$place/data"
    as_user=(setpriv --reuid=65534 --regid=65534 --clear-groups "${as_user[@]}")
fi
cd "$place/data"

expect_status() { # STATUS ARGUMENT...
    local expected="$1" status=0
    shift
    "${as_user[@]}" dsqlsim "$@" > "$place/out" 2>&1 || status=$?
    [ "$status" = "$expected" ] || fail "dsqlsim $* exited with $status instead of $expected: $(cat "$place/out")"
}

expect_nothing_left() {
    [ -z "$(ls -A "$place/tmp")" ] || fail "temporary files remain: $(ls -A "$place/tmp")"
    if pgrep -fl "$place/" > "$place/out"; then fail "processes remain: $(cat "$place/out")"; fi
}

"${as_user[@]}" JAVA_TOOL_OPTIONS=-Xlog:class+load:file=loaded dsqlsim --version > "$place/out" 2>&1
grep -q 'dsqlsim.cli.Main source: shared objects file' loaded || fail "the archive's Java did not use the class cache"

expect_status 0 run adjudicator-leader-crash --html run.html
expect_status 1 assess shop --set measure.pass-share=75% --html shop.html
[ -s run.html ] && [ -s shop.html ] || fail "a page was not written"

expect_status 0 serve --fast --isolate --init schema.sql -- npm test
grep -qE 'pass 5$' "$place/out" || fail "the example did not run its five tests: $(cat "$place/out")"
expect_nothing_left

expect_status 7 serve -- sh -c "'$place/bin/sleep' 600 & exit 7"
expect_nothing_left

"${as_user[@]}" dsqlsim serve -- sh -c ": > started; '$place/bin/sleep' 600" > "$place/out" 2>&1 &
server=$!
until [ -e started ]; do
    kill -0 "$server" || fail "serve did not start the command: $(cat "$place/out")"
    sleep 0.1
done
kill -TERM "$server"
if wait "$server"; then fail "an interrupted command ended with status 0"; fi
expect_nothing_left

echo "$(basename "$archive") runs without Java and without root rights"
