# refused: 2:10: include is not done here
include: [./database.yaml]
services:
  app: { image: "app:1" }
