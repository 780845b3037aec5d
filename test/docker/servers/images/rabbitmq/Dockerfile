# Imitates the official image without the management plugin.
ARG BASE
FROM $BASE
USER root
RUN echo 'rabbitmq:x:999:999::/var/lib/rabbitmq:/bin/sh' >> /etc/passwd && \
    mkdir -p /var/lib/rabbitmq /etc/rabbitmq/conf.d && chown 999:999 /var/lib/rabbitmq && \
    printf 'loopback_users.guest = false\nlog.console = true\nlog.file = false\n' > /etc/rabbitmq/conf.d/10-defaults.conf && \
    sed -i 's/^SYS_PREFIX=.*/SYS_PREFIX=/' /opt/conda/lib/rabbitmq/sbin/rabbitmq-defaults
ENV PATH=/opt/conda/lib/rabbitmq/sbin:/opt/conda/lib/erlang/bin:/usr/bin HOME=/var/lib/rabbitmq ERL_FLAGS=+fnu
USER rabbitmq
VOLUME /var/lib/rabbitmq
EXPOSE 4369 5671 5672 25672
ENTRYPOINT ["/usr/bin/env"]
CMD ["rabbitmq-server"]
