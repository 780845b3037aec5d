# refused: 6:5: privileged cannot be done here
services:
  ceph:
    image: example/ceph:18
    restart: always
    privileged: true
