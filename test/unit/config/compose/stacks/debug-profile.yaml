# nodes: kv1 kv2
services:
  kv1: { image: "kv:1", expose: [7000], hostname: kv1 }
  kv2: { image: "kv:1", expose: [7000], hostname: kv2 }
  shell:
    image: busybox
    profiles: [debug]
    stdin_open: true
    tty: true
