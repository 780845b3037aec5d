# nodes: app store
services:
  app: { image: "app:2", expose: [80], networks: [front, back] }
  store: { image: "store:2", expose: [81], networks: { back: { aliases: [database] } } }
networks:
  front:
  back: { driver: bridge }
