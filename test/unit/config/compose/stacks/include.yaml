# refused: 2:11: there is no ./database.yaml
include: [./database.yaml]
services:
  app: { image: "app:1" }
