#!/bin/sh
# Runs the server as its own user, without protected mode, as the official image does.
set -e
case "$1" in -* | *.conf) set -- redis-server "$@" ;; esac
[ "$1" = redis-server ] || exec "$@"
chown -R redis .
exec setpriv --reuid redis --regid redis --clear-groups "$@" --protected-mode no
