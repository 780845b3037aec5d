# Like the official image of HAProxy.
ARG BASE
FROM $BASE
ENTRYPOINT []
STOPSIGNAL SIGUSR1
CMD ["haproxy", "-W", "-db", "-f", "/usr/local/etc/haproxy/haproxy.cfg"]
