# Imitates the official image 3-management.
ARG BASE
FROM $BASE
USER root
RUN echo 'rabbitmq:x:999:999::/var/lib/rabbitmq:/bin/sh' >> /etc/passwd && \
    mkdir -p /var/lib/rabbitmq /etc/rabbitmq/conf.d && chown -R 999:999 /var/lib/rabbitmq && \
    echo 'loopback_users.guest = false' > /etc/rabbitmq/conf.d/10-defaults.conf && \
    echo '[rabbitmq_management].' > /etc/rabbitmq/enabled_plugins && \
    ln -s /usr/lib/rabbitmq/lib/rabbitmq_server-* /rabbitmq
ENV PATH=/rabbitmq/sbin:/usr/bin HOME=/var/lib/rabbitmq RABBITMQ_LOGS=- ERL_FLAGS=+fnu
USER rabbitmq
VOLUME /var/lib/rabbitmq
EXPOSE 4369 5671 5672 15672 25672
ENTRYPOINT ["/usr/bin/env"]
CMD ["rabbitmq-server"]
