# refused: 7:15: zookeeper cannot be isolated: the capability NET_ADMIN
services:
  vpn: { image: "example/vpn:1" }
  zookeeper:
    image: zookeeper:3.9
    environment: { ZOO_MY_ID: 1 }
    cap_add: [NET_ADMIN]
