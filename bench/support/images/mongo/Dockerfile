# A stand-in for the official MongoDB image. The context has conda-forge's mongod with its libraries.
ARG BASE
FROM $BASE
USER root
RUN echo 'mongodb:x:999:999::/data/db:/bin/sh' >> /etc/passwd && echo 'mongodb:x:999:' >> /etc/group \
  && install -d -o 999 -g 999 /data/db /docker-entrypoint-initdb.d
COPY conda /opt/mongo
ENV PATH=/usr/local/bin:/usr/sbin:/usr/bin:/opt/mongo/bin
COPY docker-entrypoint.sh /usr/local/bin/
VOLUME /data/db
EXPOSE 27017
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["mongod"]
