#!/usr/bin/env bash
# Unpacks packages of Debian unstable for this machine, with their dependencies, into a directory. Installs nothing.
# Usage: unpack-unstable.sh DIRECTORY PACKAGE…
exec "$(dirname "$0")/unpack-debian.sh" sid "$(dpkg --print-architecture)" "$@"
