# Runs in the emulated machine. Prints its results as lines `result NAME JSON`.
cd /lab
node plain-write.mjs
unshare --pid --fork --mount-proc bash container.sh

node node_modules/ordeal/bin/ordeal.mjs run servers --runtime process --nodes 3 --seed 1 \
  --plan plan.json --time-limit 8s --rate 2 --concurrency 3 --json >/tmp/run.json
echo "result run $(tr -d '\n' </tmp/run.json)"
for id in n1 n2; do
  busybox find runs -name "$id.log" -exec busybox sed -En "s/.*offset (-?[0-9]+).*/result $id \1/p" {} +
done
