# Imitates nginx: it runs in the foreground, with workers of the user nginx.
ARG BASE
FROM ${BASE}
USER root
RUN echo 'nginx:x:901:901::/nonexistent:/bin/false' >> /etc/passwd \
 && echo 'nginx:x:901:' >> /etc/group \
 && mkdir -p /var/lib/nginx /var/log/nginx /run
EXPOSE 80
STOPSIGNAL SIGQUIT
ENTRYPOINT []
CMD ["/usr/sbin/nginx", "-g", "daemon off;"]
