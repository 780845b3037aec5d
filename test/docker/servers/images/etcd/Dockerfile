# Like quay.io/coreos/etcd: no entry point, and root as the user.
ARG BASE
FROM $BASE
USER root
ENTRYPOINT []
EXPOSE 2379 2380
CMD ["etcd"]
