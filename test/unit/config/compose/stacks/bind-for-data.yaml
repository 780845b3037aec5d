# nodes: mongo
services:
  mongo:
    image: mongo:7
    volumes:
      - ./data:/data/db
