#!/usr/bin/env bash
# Runs a command as root on an emulated arm64 or x86-64 machine without a network card, and prints its console.
# Usage: [BOOT_OPTIONS=…] emulated.sh ROOT COMMAND [QEMU-OPTION…]
#   ROOT: from `unpack-debian.sh trixie arm64 ROOT linux-image-cloud-arm64 busybox bash dash mount base-passwd …`,
#     or the same for another release or for amd64
#   BOOT_OPTIONS: for the kernel, such as proc_mem.force_override=ptrace
#   QEMU-OPTION: such as `-kernel FILE`, or `-cpu max,pauth-impdef=on` for pointer authentication, which is slower
set -euo pipefail
root=$(realpath "$1")
version=$(ls "$root/usr/lib/modules")
kernel=$root/boot/vmlinuz-$version
# Debian unstable copies it to /boot only when it is installed.
[[ -e $kernel ]] || kernel=$root/usr/lib/modules/$version/vmlinuz
if [[ $version == *-arm64 ]]; then
  machine=(qemu-system-aarch64 -machine virt -cpu cortex-a72)
  console=ttyAMA0
else
  machine=(qemu-system-x86_64 -accel tcg -cpu Nehalem -vga none)
  console=ttyS0
fi

# The packages' installation scripts have not run.
depmod --basedir "$root" "$version"
cp "$root/usr/share/base-passwd/passwd.master" "$root/etc/passwd"
cp "$root/usr/share/base-passwd/group.master" "$root/etc/group"
echo '127.0.0.1 localhost' >"$root/etc/hosts"
echo 'nameserver 127.0.0.1' >"$root/etc/resolv.conf"
for name in ip{,6}tables{,-save,-restore}; do ln -sf xtables-nft-multi "$root/usr/sbin/$name"; done

printf '%s\n' "$2" >"$root/command"
cat >"$root/init" <<'INIT'
#!/bin/bash
export PATH=/usr/sbin:/usr/bin HOME=/root
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mount -t cgroup2 cgroup /sys/fs/cgroup
mount -t devtmpfs dev /dev
# In memory, so that a slow disk of the host causes no timeouts.
mount -t tmpfs run /run
mount -t tmpfs tmp /tmp
mount --make-rshared /
ln -s /proc/self/fd /dev/fd
busybox ip link set lo up
bash /command </dev/null 2>&1 | cat
busybox poweroff -f
INIT
chmod +x "$root/init"

rm -f "$root.ext4"
mkfs.ext4 -q -O ^has_journal -d "$root" "$root.ext4" 2G
# With -icount, the guest's clock counts instructions, so a slow or busy host causes no timeouts.
exec "${machine[@]}" -m 2048 -icount shift=0 -rtc clock=vm \
  -nic none -nographic -no-reboot \
  -drive "file=$root.ext4,format=raw,if=none,id=root,cache=unsafe" -device nvme,drive=root,serial=root \
  -kernel "$kernel" \
  -append "root=/dev/nvme0n1 rootwait rw init=/init console=$console loglevel=1 panic=-1 mitigations=off cryptomgr.notests ${BOOT_OPTIONS:-}" \
  "${@:3}" </dev/null
