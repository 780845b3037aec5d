#!/usr/bin/env bash
# Writes the images for testing --runtime attach into an archive for kubernetes.sh. Run it in a box that has iptables
# and iproute2. pause:local, ordeal-agent:latest and etcd:local are one image, with the programs of all three.
# Usage: attach-images.sh ARCHIVE NODE ETCD
set -euo pipefail
archive=$(realpath "$1")
work=$(mktemp -d -t ordeal-images.XXXXXX)
trap 'rm -rf "$work"' EXIT
cd "$work"
umask 022

mkdir -p root/{run,tmp,usr/bin}
chmod 1777 root/tmp
mapfile -t programs < <(type -P "$2" "$3" sh sleep flock grep ip tc xtables-{nft,legacy}-multi)
extensions=(/usr/lib/*/xtables/*.so)
cp "${programs[@]}" root/usr/bin/
cp --parents "${extensions[@]}" root
{ ldd "${programs[@]}" "${extensions[@]}" 2>/dev/null || true; } | grep -oP '\s\K/\S*\.so\S*' | sort -u |
  xargs cp --dereference --parents --target-directory root
for firewall in nft legacy; do
  for suffix in '' -save -restore; do ln -s "xtables-$firewall-multi" "root/usr/bin/iptables-$firewall$suffix"; done
done
tar -C root --mode a+rX -cf layer.tar .

cat >config.json <<END
{
  "architecture": "$(dpkg --print-architecture)",
  "os": "linux",
  "rootfs": { "type": "layers", "diff_ids": ["sha256:$(sha256sum layer.tar | cut -d ' ' -f 1)"] },
  "config": { "Env": ["PATH=/usr/bin"], "Entrypoint": ["sleep", "infinity"] }
}
END
cat >manifest.json <<END
[{ "Config": "config.json", "RepoTags": ["pause:local", "ordeal-agent:latest", "etcd:local"], "Layers": ["layer.tar"] }]
END
tar -cf "$archive" config.json manifest.json layer.tar
