# refused: 5:36: REDIS_PASSWORD is required: set it in .env
services:
  redis:
    image: bitnami/redis:7.4
    environment: { REDIS_PASSWORD: "${REDIS_PASSWORD:?set it in .env}" }
