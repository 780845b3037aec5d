x-rabbitmq: &rabbitmq
  image: ordeal-stand-in/servers/rabbitmq-3/rabbitmq
  pull_policy: never
  restart: unless-stopped
  environment:
    RABBITMQ_ERLANG_COOKIE: shared-cookie

services:
  mq-a:
    <<: *rabbitmq
    hostname: mq-a
    volumes:
      - ./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf:ro
      - mq-a:/var/lib/rabbitmq
  mq-b:
    <<: *rabbitmq
    hostname: mq-b
    volumes:
      - ./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf:ro
      - mq-b:/var/lib/rabbitmq
  mq-c:
    <<: *rabbitmq
    hostname: mq-c
    volumes:
      - ./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf:ro
      - mq-c:/var/lib/rabbitmq

volumes:
  mq-a:
  mq-b:
  mq-c:
