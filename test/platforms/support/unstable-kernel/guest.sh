# Runs in the emulated machine. Prints its results as lines `result NAME JSON`.
cd /lab
echo
echo "result kernel \"$(uname -r)\""
node plain-write.mjs
# As on a hardened host.
mount -o remount,noexec /tmp
echo 1 >/proc/sys/kernel/yama/ptrace_scope

unshare --pid --fork --mount-proc node traced.mjs

run() {
  node node_modules/ordeal/bin/ordeal.mjs run servers --runtime process --nodes 1 --seed 1 \
    --time-limit 4s --rate 2 --concurrency 1 "$@"
}
echo "result run $(run --plan plan.json --json | tr -d '\n')"
busybox find runs -name n1.log -exec busybox sed -En 's/.*offset (-?[0-9]+).*/result n1 \1/p' {} +

# From now on, no process may trace another.
echo 3 >/proc/sys/kernel/yama/ptrace_scope
run --nemesis clock
echo "result refused $?"
