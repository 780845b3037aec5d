# refused: 5:5: store cannot be isolated: it uses devices of the host
services:
  store:
    image: example/store
    devices: ["/dev/sdb:/dev/sdb"]
