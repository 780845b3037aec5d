# refused: 6:9: nodes may not write to ./data
services:
  mongo:
    image: mongo:7
    volumes:
      - ./data:/data/db
