#!/usr/bin/env bash
# copy-manual.sh FOLDER: copies the manual and the example projects to the folder from which the archives take them.
# An archive has no sources, so a link to a source file becomes plain text.
set -euo pipefail
shopt -s globstar

rm -rf "$1"
mkdir -p "$1"
manual="$(cd "$1" && pwd)"
cd "$(dirname "$0")/../.."
tar -cf - README.md CHANGELOG.md CONTRIBUTING.md docs scenarios/README.md scenarios/*.yaml | tar -xf - -C "$manual"
(cd simulator/examples && tar -cf - --exclude=target --exclude=build --exclude=node_modules --exclude=package-lock.json --exclude=.jqwik-database \
    application node property) | tar -xf - -C "$manual"
mv "$manual/application" "$manual/example"
mv "$manual/node" "$manual/example-node"
mv "$manual/property" "$manual/example-property"

for page in "$manual"/**/*.md; do
    # The examples are at the top of an archive. Only links change, because other text can describe the sources.
    text="$(sed -E 's,(\]\((\.\./)*|\[`)simulator/examples/,\1example-,g; s,(\]\((\.\./)*|\[`)example-application,\1example,g' "$page")"
    while IFS= read -r link; do
        target="${link#*](}"
        target="${target%%[#)]*}"
        label="${link%%](*}"
        if [[ "$target" != *://* && ! -e "${page%/*}/$target" ]]; then
            text="${text//"$link"/"${label#[}"}"
        fi
    done < <(grep -oE '\[[^][]*\]\([^) ]+\)' <<< "$text")
    printf '%s\n' "$text" > "$page"
done
