#!/usr/bin/env bash
# Writes images of Debian 13's servers into an archive for kubernetes.sh, without a registry or an engine. They share
# one layer: pause:local, ordeal-agent:latest with this machine's Node.js, and SERVER:local for each server.
# Usage: server-images.sh ARCHIVE SERVER…    (etcd, patroni, redis or nats)
set -euo pipefail
archive=$(realpath "$1")
here=$(realpath "$(dirname "$0")")
shift

packages=(base-files base-passwd bash coreutils dash grep hostname iproute2 iptables libatomic1 libstdc++6 sed)
declare -A entry_points=([pause:local]='"sleep", "infinity"' [ordeal-agent:latest]='"node"')
for server in "$@"; do
  case $server in
    etcd) packages+=(etcd-server etcd-client) program=etcd ;;
    patroni) packages+=(patroni postgresql-17) program=patroni ;;
    redis) packages+=(redis-server redis-sentinel) program=redis-server ;;
    nats) packages+=(nats-server) program=nats-server ;;
    *)
      echo "expected etcd, patroni, redis or nats, got $server" >&2
      exit 2
      ;;
  esac
  entry_points[$server:local]="\"$program\""
done

work=$(mktemp -d -t ordeal-images.XXXXXX)
trap 'rm -rf "$work"' EXIT
cd "$work"
umask 022

# PostgreSQL's JIT compiler and Debian's wrapper scripts are half of its download.
WITHOUT='libllvm.*|libz3.*|(lib)?perl.*|locales|libc-l10n' \
  "$here/unpack-debian.sh" trixie "$(dpkg --print-architecture)" root "${packages[@]}"
# PostgreSQL works without this module. With the module but not LLVM, costly queries fail, and so does pg_rewind.
rm -f root/usr/lib/postgresql/*/lib/llvmjit*

# The parts of the packages' installation scripts that the servers need.
{ cat root/usr/share/base-passwd/passwd.master && echo 'postgres:x:999:999::/tmp:/bin/sh'; } >root/etc/passwd
{ cat root/usr/share/base-passwd/group.master && echo 'postgres:x:999:'; } >root/etc/group
echo 'hosts: files dns' >root/etc/nsswitch.conf
for name in iptables{,-save,-restore}; do ln -s xtables-nft-multi "root/usr/sbin/$name"; done
chmod 1777 root/tmp
cp "$(node --print process.execPath)" root/usr/bin/node

digest=$(tar -C root --exclude=./usr/share/{doc,man,locale} --exclude=bitcode -c . | tee layer.tar | openssl sha256 -r)
# The layer has no compiled Python, and Patroni starts a new interpreter for each start of PostgreSQL.
environment='"PATH=/usr/lib/postgresql/17/bin:/usr/sbin:/usr/bin", "PYTHONPYCACHEPREFIX=/tmp/python"'
entries=''
for tag in "${!entry_points[@]}"; do
  cat >"${tag%:*}.json" <<END
{
  "architecture": "$(dpkg --print-architecture)",
  "os": "linux",
  "rootfs": { "type": "layers", "diff_ids": ["sha256:${digest%% *}"] },
  "config": { "Env": [$environment], "Entrypoint": [${entry_points[$tag]}] }
}
END
  entries+=",{ \"Config\": \"${tag%:*}.json\", \"RepoTags\": [\"$tag\"], \"Layers\": [\"layer.tar\"] }"
done
echo "[${entries#,}]" >manifest.json
tar -cf "$archive" -- *.json layer.tar
