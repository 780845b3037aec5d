# Imitates a container and its clock helper, in a pid namespace: sends each line of requests.jsonl to the
# agent, and then asks each build of reader.c for its clocks.
mkfifo /tmp/{agent,glibc,musl,answers}
exec 3<>/tmp/agent 4<>/tmp/glibc 5<>/tmp/musl 6<>/tmp/answers
start() { "$@"; echo "$1 exited with $?"; } >&6
# Without a timeout, because this shell's clock is shifted too.
report() { read -r answer <&6 && echo "result $1 $answer" && [[ $answer == '{'* ]] || exit; }

start node node_modules/ordeal/dist/agent.mjs --beside <&3 &
report ready
start ./reader-glibc <&4 &
start ./reader-musl <&5 &
while read -r request; do
  echo "$request" >&3 && report agent
  echo >&4 && report glibc
  echo >&5 && report musl
done <requests.jsonl
