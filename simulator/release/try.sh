#!/usr/bin/env bash
# try.sh ARCHIVE: unpacks a release and runs it with only a Java runtime, then repeats the steps of its Dockerfile.
set -euo pipefail

archive="$(cd "$(dirname "$1")" && pwd)/$(basename "$1")"
place="$(mktemp -d)"
trap 'chmod -R u+w "$place"; rm -rf "$place"' EXIT

fail() {
    echo "try.sh: $*" >&2
    exit 1
}

# A runtime: the standard modules, no compiler, no Maven.
jlink="$(dirname "$(readlink -f "$(command -v java)")")/jlink"
"$jlink" --add-modules java.se --strip-debug --output "$place/jre"
mkdir "$place/bin" "$place/data"
for tool in bash env dirname readlink stty cut cksum mktemp mv rm; do
    ln -s "$(command -v "$tool")" "$place/bin/$tool"
done
for tool in setpriv chroot unshare; do # As root, serve starts PostgreSQL with one of these.
    if command -v "$tool" > /dev/null; then ln -s "$(command -v "$tool")" "$place/bin/$tool"; fi
done

tar -xzf "$archive" -C "$place"
release="$(echo "$place"/dsqlsim-*)"
for file in README.md docs/quickstart.yaml docs/scenarios.md scenarios/region-loss.yaml THIRD-PARTY.txt licenses Dockerfile completion.sh \
    example/pom.xml example-node/package.json example-property/pom.xml; do
    [ -e "$release/$file" ] || fail "$file is missing"
done
find "$release" -name '*.md' ! -path "$release/licenses/*" | while IFS= read -r page; do
    { grep -oE '\]\([^)#: ]+[)#]' "$page" || true; } | sed 's/^](//; s/.$//' | while IFS= read -r target; do
        [ -e "${page%/*}/$target" ] || fail "${page#"$release"/} has a dead link to $target"
    done
done
# The archive keeps every line of the manual that has no link.
sources="$(cd "$(dirname "$0")/../.." && pwd)"
find "$release/docs" -name '*.md' | while IFS= read -r page; do
    [ "$(grep -vF '](' "$sources/${page#"$release"/}" | grep -cvxFf "$page")" = 0 ] || fail "${page#"$release"/} differs from its source"
done
run() { # with nothing on the path but the runtime
    (cd "$place/data" && env -i PATH="$place/jre/bin:$place/bin" "$@")
}

run DSQLSIM_PREPARE=1 "$release/dsqlsim" --version > "$place/out"
run JAVA_TOOL_OPTIONS=-Xlog:class+load:file=loaded "$release/dsqlsim" --version > "$place/out" 2>&1
grep -q 'dsqlsim.cli.Main source: shared objects file' "$place/data/loaded" || fail "Java did not use the class cache"
chmod -R a-w "$release" # a run writes nothing there

run "$release/dsqlsim" run adjudicator-leader-crash --html report.html > "$place/out" 2> "$place/said"
# On a busy machine, the run reports its progress on standard error.
if grep -vE '^(adjudicator-leader-crash: [0-9.]+ %, .* left$|Unconfirmed, before further seeds |confirming: [0-9]+ of )' "$place/said" > "$place/errors"; then
    fail "unexpected output on standard error: $(cat "$place/errors")"
fi
[ -s "$place/data/report.html" ] || fail "report.html was not written"
grep -q "^PASS  adjudicator-leader-crash" "$place/out" || fail "unexpected output: $(cat "$place/out")"
bash -n "$release/completion.sh"

for platform in linux-amd64 linux-arm64v8 darwin-arm64v8; do
    [ -s "$(echo "$release"/serve/*-"$platform"-*.jar)" ] || fail "PostgreSQL for $platform is missing"
done

# The notice must name every library that comes with PostgreSQL, and every text that it names must exist.
notice="$release/licenses/postgresql-notice.txt"
grep -oE '(texts|icu)/[A-Za-z0-9.-]*[A-Za-z]' "$notice" | sort -u | while read -r text; do
    [ -s "$release/licenses/$text" ] || fail "licenses/$text is missing"
done
mkdir "$place/postgres"
for jar in "$release"/serve/embedded-postgres-*.jar; do (cd "$place/postgres" && "${jlink%jlink}jar" xf "$jar"); done
for build in "$place"/postgres/*.txz; do tar -tJf "$build"; done > "$place/out"
grep -q "^lib/libssl" "$place/out" || fail "the libraries of PostgreSQL were not found"
sed -nE '/^lib\/lib(pg|ecpg)/d; s,^lib/(lib[^./]+)[.].*,\1,p' "$place/out" | sort -u | while read -r library; do
    grep -qE "[( ]${library}[,)]" "$notice" || fail "postgresql-notice.txt does not name $library"
done

chmod go+x "$place" # As root, PostgreSQL runs as another user.
echo "create table t (id int primary key); insert into t values (1);" > "$place/data/init.sql"
run DSQLSIM_CACHE="$place/cache" "$release/dsqlsim" serve --port 0 --init init.sql --set duration=100ms > "$place/out"
grep -q "^us-east-2  postgresql://" "$place/out" || fail "unexpected output of serve: $(cat "$place/out")"

# What the Dockerfile does: some files at a place, and a link to the launcher.
image="$place/opt"
mkdir "$image"
(cd "$release" && sed -n 's/^COPY \(.*\) [^ ]*$/\1/p' Dockerfile | tr ' ' '\n' | while read -r file; do cp -R "$file" "$image/"; done)
ln -s "$image/dsqlsim" "$place/bin/dsqlsim"
[ "$(run dsqlsim --version)" = "$(run "$release/dsqlsim" --version)" ] || fail "the Dockerfile's steps do not produce a working installation"
run dsqlsim serve --help > /dev/null || fail "the Dockerfile's steps leave out serve"
if run dsqlsim drill shop --url postgresql://127.0.0.1:1/none --yes > "$place/out" 2>&1 || ! grep -q "cannot connect" "$place/out"; then
    fail "the Dockerfile's steps leave out drill: $(cat "$place/out")"
fi
echo "$(basename "$archive") runs with a Java runtime alone"
