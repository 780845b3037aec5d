# Does what galera_new_cluster and galera_recovery do under systemd: bootstraps at the first start
# only, and recovers the node's position at every later one.
server=$1
shift
if [ -e /var/lib/mysql/grastate.dat ]; then
  position=$("$server" "$@" --user=mysql --wsrep-recover 2>&1 | sed -n 's/.*Recovered position: *//p')
  set -- ${position:+--wsrep-start-position="$position"} "$@"
elif [ -n "$FOUNDER" ] && [ ! -d /var/lib/mysql/mysql ]; then
  set -- --wsrep-new-cluster "$@"
fi
exec docker-entrypoint.sh "$server" --wsrep-node-address="$(hostname -i)" "$@"
