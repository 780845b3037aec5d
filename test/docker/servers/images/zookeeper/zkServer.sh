#!/bin/sh
# Starts Debian's ZooKeeper in the foreground, with JVM options that keep the start short.
exec /usr/lib/jvm/java-17-openjdk-*/bin/java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx256m $JVMFLAGS \
  -cp '/usr/share/java/slf4j-simple.jar:/usr/share/java/*' \
  org.apache.zookeeper.server.quorum.QuorumPeerMain /conf/zoo.cfg
