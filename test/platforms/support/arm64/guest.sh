# Runs in the emulated machine. Prints a line `result NAME JSON` for each step.
cd /lab
step() { echo "result $1 $("${@:2}" | tr -d '\n')"; }
run() { node node_modules/ordeal/bin/ordeal.mjs run "$@" --seed 1 --time-limit 8s --json; }

step glibc node shift-reader.mjs ./reader-glibc
step musl node shift-reader.mjs ./reader-musl
step process run with-hook --runtime process --nodes 2 --plan two-nodes.json
step stamps run without-hook --runtime process --nodes 3 --plan three-nodes.json

dockerd --data-root /run/docker-data --ip6tables=false >/tmp/dockerd.log 2>&1 &
until busybox grep -qs 'API listen' /tmp/dockerd.log; do
  kill -0 $! || exec cat /tmp/dockerd.log
  sleep 1
done
step docker run with-hook --runtime docker --nodes 2 --plan two-nodes.json
