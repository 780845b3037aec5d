#!/bin/sh
# Runs the command-line client of Debian's ZooKeeper.
exec /usr/lib/jvm/java-17-openjdk-*/bin/java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
  -cp '/usr/share/java/slf4j-nop.jar:/usr/share/java/*' org.apache.zookeeper.ZooKeeperMain "$@"
