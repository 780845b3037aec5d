# Like the image that Patroni's repository builds, but configured by a mounted file.
ARG BASE
FROM $BASE
USER root
# The user cannot write bytecode, so Python would compile these modules at every start.
RUN echo 'postgres:x:999:999::/home/postgres:/bin/sh' >> /etc/passwd \
  && install -d -o 999 -g 999 /home/postgres /home/postgres/data /var/run/postgresql \
  && python3 -c 'import patroni.__main__, patroni.api, patroni.config, patroni.ha, patroni.log, patroni.validator, patroni.dcs.etcd3'
ENV PATH=/usr/lib/postgresql/15/bin:/usr/bin
USER postgres
EXPOSE 5432 8008
ENTRYPOINT []
