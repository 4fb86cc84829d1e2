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
for tool in bash env dirname readlink stty cut mktemp mv rm; do
    ln -s "$(command -v "$tool")" "$place/bin/$tool"
done

tar -xzf "$archive" -C "$place"
release="$(echo "$place"/dsqlsim-*)"
for file in README.md docs/SCENARIOS.md scenarios/region-loss.yaml THIRD-PARTY.txt licenses Dockerfile completion.sh; do
    [ -e "$release/$file" ] || fail "$file is missing"
done
run() { # with nothing on the path but the runtime
    (cd "$place/data" && env -i PATH="$place/jre/bin:$place/bin" "$@")
}

run DSQLSIM_PREPARE=1 "$release/dsqlsim" --version > "$place/out"
[ -s "$(echo "$release"/classes-*.jsa)" ] || fail "the launcher did not create the class archive"
chmod -R a-w "$release" # a run writes nothing there

run "$release/dsqlsim" run adjudicator-leader-crash --html report.html > "$place/out" 2> "$place/said"
[ ! -s "$place/said" ] || fail "unexpected output on standard error: $(cat "$place/said")"
[ -s "$place/data/report.html" ] || fail "report.html was not written"
grep -q "^PASS  adjudicator-leader-crash" "$place/out" || fail "unexpected output: $(cat "$place/out")"
bash -n "$release/completion.sh"

# What the Dockerfile does: some files at a place, and a link to the launcher.
image="$place/opt"
mkdir "$image"
(cd "$release" && sed -n 's/^COPY \(.*\) [^ ]*$/\1/p' Dockerfile | tr ' ' '\n' | while read -r file; do cp -R "$file" "$image/"; done)
ln -s "$image/dsqlsim" "$place/bin/dsqlsim"
[ "$(run dsqlsim --version)" = "$(run "$release/dsqlsim" --version)" ] || fail "the Dockerfile's steps do not produce a working installation"
echo "$(basename "$archive") runs with a Java runtime alone"
