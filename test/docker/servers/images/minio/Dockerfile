# Imitates minio/minio: it runs as root, and the command holds the arguments of `minio`.
ARG BASE
FROM ${BASE}
USER root
ENV PATH=/opt/conda/bin:/usr/bin:/bin MINIO_UPDATE=off MINIO_CALLHOME_ENABLE=off
EXPOSE 9000
ENTRYPOINT ["minio"]
