# nodes: consul1
services:
  consul1:
    image: hashicorp/consul:1.19
    networks: { consul: { ipv4_address: 172.20.0.2 } }
networks:
  consul: { ipam: { config: [{ subnet: 172.20.0.0/16 }] } }
