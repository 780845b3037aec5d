# A shop: two replicas of an order service, a mailer, and PostgreSQL.
# SHOP_BUG=ignored-error, double-charge, lost-update, lost-message or bad-migration switches a bug on.
services:
  app:
    build: .
    command: [node, app.js]
    deploy: { replicas: 2 }
    expose: [3000]
    environment:
      DATABASE_URL: postgres://shop:example@db/shop
      MAILER_URL: http://mailer:4000
      SHOP_BUG: ${SHOP_BUG:-none}
      SHOP_PASSWORD: ${SHOP_PASSWORD:-} # if set, orders need a login
    depends_on: [db, mailer]
  mailer:
    build: .
    command: [node, mailer.js]
    expose: [4000]
    environment:
      DATABASE_URL: postgres://shop:example@db/shop
    depends_on: [db]
  db:
    image: postgres:16-alpine
    environment:
      POSTGRES_USER: shop
      POSTGRES_PASSWORD: example
    volumes: ["data:/var/lib/postgresql/data"]

volumes:
  data:
