# nodes: etcd1 etcd2 etcd3
x-etcd: &etcd
  image: quay.io/coreos/etcd:v3.5.21
  environment: &env
    ETCD_INITIAL_CLUSTER: etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
    ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
    ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
services:
  etcd1:
    <<: *etcd
    environment: { <<: *env, ETCD_NAME: etcd1 }
  etcd2:
    <<: *etcd
    environment: { <<: *env, ETCD_NAME: etcd2 }
  etcd3:
    <<: *etcd
    environment: { <<: *env, ETCD_NAME: etcd3 }
