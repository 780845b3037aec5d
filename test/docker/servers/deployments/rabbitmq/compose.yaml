x-rabbitmq: &rabbitmq
  image: ordeal-stand-in/servers/rabbitmq
  pull_policy: never
  restart: unless-stopped
  environment:
    RABBITMQ_ERLANG_COOKIE: shared-cookie
    RABBITMQ_DEFAULT_USER: app
    RABBITMQ_DEFAULT_PASS: queue-secret

services:
  mq-a:
    <<: *rabbitmq
    hostname: mq-a
    volumes:
      - ./${CONFIG:-cluster}.conf:/etc/rabbitmq/rabbitmq.conf:ro
      - ./certs:/certs:ro
      - mq-a:/var/lib/rabbitmq
  mq-b:
    <<: *rabbitmq
    hostname: mq-b
    volumes:
      - ./${CONFIG:-cluster}.conf:/etc/rabbitmq/rabbitmq.conf:ro
      - ./certs:/certs:ro
      - mq-b:/var/lib/rabbitmq
  mq-c:
    <<: *rabbitmq
    hostname: mq-c
    volumes:
      - ./${CONFIG:-cluster}.conf:/etc/rabbitmq/rabbitmq.conf:ro
      - ./certs:/certs:ro
      - mq-c:/var/lib/rabbitmq

volumes:
  mq-a:
  mq-b:
  mq-c:
