# refused: 5:5: devices cannot be done here
services:
  store:
    image: example/store
    devices: ["/dev/sdb:/dev/sdb"]
