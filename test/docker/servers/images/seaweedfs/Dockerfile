# Imitates chrislusf/seaweedfs, which keeps the data of every kind of server in /data.
ARG BASE
FROM ${BASE}
USER root
ENV PATH=/opt/conda/bin:/usr/bin:/bin
COPY entrypoint.sh /entrypoint.sh
COPY filer.toml /etc/seaweedfs/filer.toml
WORKDIR /data
VOLUME /data
ENTRYPOINT ["sh", "/entrypoint.sh"]
