#!/bin/sh
# Runs the server as its own user, without protected mode, as the official image does.
set -e
case "$1" in -* | *.conf) set -- valkey-server "$@" ;; esac
[ "$1" = valkey-server ] || exec "$@"
chown -R valkey .
exec setpriv --reuid valkey --regid valkey --clear-groups "$@" --protected-mode no
