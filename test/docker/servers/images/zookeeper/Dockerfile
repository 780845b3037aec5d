# Imitates the official zookeeper image.
ARG BASE
FROM $BASE
USER root
COPY docker-entrypoint.sh zkCli.sh zkServer.sh /usr/local/bin/
RUN echo zookeeper:x:1000:1000::/data:/bin/sh >> /etc/passwd && echo zookeeper:x:1000: >> /etc/group \
  && rm /usr/share/java/zookeeper-3.8*.jar /usr/share/java/zookeeper-jute-3.8*.jar \
  && install -d -o zookeeper -g zookeeper /conf /data /datalog /logs
VOLUME /data /datalog /logs
EXPOSE 2181 2888 3888 8080
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["zkServer.sh", "start-foreground"]
