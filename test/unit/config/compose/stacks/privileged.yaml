# refused: 6:5: ceph cannot be isolated: it is privileged
services:
  ceph:
    image: example/ceph:18
    restart: always
    privileged: true
