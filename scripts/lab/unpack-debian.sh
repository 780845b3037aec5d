#!/usr/bin/env bash
# Unpacks packages of a Debian release, with their dependencies, into a directory. Installs nothing.
# Usage: unpack-debian.sh RELEASE ARCHITECTURE DIRECTORY PACKAGE…
# The variable WITHOUT is a regular expression of dependencies to leave out.
set -euo pipefail
release=$1
architecture=$2
mkdir -p "$3"
target=$(realpath "$3")
shift 3

state=$(mktemp -d -t ordeal-apt.XXXXXX)
trap 'rm -rf "$state"' EXIT
mkdir -p "$state"/{lists/partial,cache/archives/partial,empty,debs}
mirror=$(apt-get indextargets --no-release-info --format '$(REPO_URI)' | awk '/\/debian\/$/ && !seen++')
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] ${mirror:?no Debian mirror is configured} $release main" \
  >"$state/sources.list"

# Container images configure apt to save space, so that each call would parse the package list again.
private_apt() {
  apt-get -qq -o Dir::Etc::sourcelist="$state/sources.list" -o Dir::Etc::sourceparts="$state/empty" \
    -o Dir::State::lists="$state/lists" -o Dir::State::status=/dev/null -o Dir::Cache="$state/cache" \
    -o APT::Architecture="$architecture" -o APT::Architectures="$architecture" \
    -o Dir::Cache::pkgcache=pkgcache.bin -o Acquire::GzipIndexes=false \
    -o Acquire::Languages=none -o APT::Sandbox::User=root "$@" </dev/null
}

private_apt update
# These only configure or start an installed system.
unneeded="^(systemd|libsystemd-shared|debconf|sysvinit-utils|libc-gconv-modules-extra${WITHOUT:+|$WITHOUT})$"
packages=$(private_apt --simulate --no-install-recommends install "$@" | awk '/^Inst/ {print $2}' | grep -vE "$unneeded")
cd "$state/debs"
# shellcheck disable=SC2086
private_apt download $packages
for archive in ./*.deb; do dpkg-deb --extract "$archive" "$target"; done
