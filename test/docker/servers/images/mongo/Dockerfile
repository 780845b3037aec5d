# A stand-in for the official mongo image.
ARG BASE
FROM $BASE
USER root
COPY --from=ordeal-stand-in/servers/mongosh /opt/conda /opt/shell
RUN echo 'mongodb:x:999:999::/data/db:/bin/sh' >> /etc/passwd && echo 'mongodb:x:999:' >> /etc/group \
  && install -d -o 999 -g 999 /data/db /data/configdb \
  && ln -s /opt/conda/bin/mongod /opt/conda/bin/mongos /usr/bin && ln -s /opt/shell/bin/mongo /usr/bin/mongosh
COPY docker-entrypoint.sh /usr/bin/
VOLUME /data/db /data/configdb
EXPOSE 27017
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["mongod"]
