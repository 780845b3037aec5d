# nodes: base roach1
services:
  base:
    image: cockroachdb/cockroach:v24.1.0
    command: start --insecure --join=roach1,roach2,roach3
  roach1:
    image: cockroachdb/cockroach:v24.1.0
    extends: { service: base }
