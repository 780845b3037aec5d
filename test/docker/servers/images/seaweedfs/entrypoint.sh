# Adds the defaults of the official image to a command of `weed`, and turns telemetry off.
command=$1
shift
case $command in
  master) set -- -mdir=/data -volumeSizeLimitMB=1024 -telemetry=false "$@" ;;
  volume) set -- -dir=/data -max=0 "$@" ;;
esac
exec weed -logtostderr=true "$command" "$@"
