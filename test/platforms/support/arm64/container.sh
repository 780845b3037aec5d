# Imitates a container and its clock helper, in a pid namespace: sends each line of requests.jsonl to the
# agent, and then asks each build of reader.c for its clocks.
mkfifo agent glibc musl answers
exec 3<>agent 4<>glibc 5<>musl 6<>answers
# Each program opens its pipes itself, because Node.js makes them non-blocking.
start() { "$@"; echo "$1 exited with $?"; } >answers
# Without a timeout, because this shell's clock is shifted too.
report() { read -r answer <&6 && echo "result $1 $answer" && [[ $answer == '{'* ]] || exit; }

start node node_modules/ordeal/dist/agent.mjs --beside <agent &
report ready
start ./reader-glibc <glibc &
start ./reader-musl <musl &
while read -r request; do
  echo "$request" >&3 && report agent
  echo >&4 && report glibc
  echo >&5 && report musl
done <requests.jsonl
