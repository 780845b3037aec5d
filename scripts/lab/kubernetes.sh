#!/usr/bin/env bash
# Starts a one-node Kubernetes in a box (box.sh), with routed pods as in kind, Services, cluster DNS and a default
# storage class. Its kubelet and etcd have no authentication. Afterwards, kubectl works in the box, as an administrator
# in the context "lab".
#
# Usage: kubernetes.sh PROGRAMS IMAGES
# PROGRAMS is a directory with etcd, node, the Kubernetes binaries and, optionally, helm.
# IMAGES comes from kubernetes-images.sh or server-images.sh.
set -euo pipefail
data=${BOX:?run this script in a box}/data
address=192.0.2.1
pod_network=198.18.0.0/24
service_network=198.19.0.0/24
api_service=198.19.0.1
here=$(realpath "$(dirname "$0")")
kubeconfig=$HOME/.kube/config
programs=$(realpath "$1")
images=$(realpath "$2")

start() { setsid "$@" </dev/null >"/var/log/$1.log" 2>&1 & }

# $1: the daemon whose log explains a timeout; the rest: a command that succeeds once it is ready.
wait_for() {
  local deadline=$((SECONDS + 240))
  until "${@:2}" >/dev/null 2>&1; do
    if [ "$SECONDS" -ge "$deadline" ]; then
      tail "/var/log/$1.log" >&2
      exit 1
    fi
    sleep 0.3
  done
}

prepare_node() {
  local setting file
  # The kubelet requires these values. The real settings are shared with the host, so it gets plain files.
  for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
    file=$(mktemp -p /run)
    echo "${setting#*=}" >"$file"
    mount --bind "$file" "/proc/sys/${setting%=*}"
  done
  ip link add node0 type bridge
  ip address add "$address/24" dev node0
  ip link set node0 up
  ip route add "$service_network" dev node0
  [ -s /etc/machine-id ] || openssl rand -hex 16 >/etc/machine-id
  ln -sf "$programs"/{etcd,node,kube*} /usr/bin/
  [ ! -e "$programs/helm" ] || ln -sf "$programs/helm" /usr/bin/
}

# One certificate identifies the API server, and signs client certificates and service account tokens.
create_credentials() {
  local token
  token=$(openssl rand -hex 16)
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=lab -keyout key.pem -out cert.pem \
    -addext "subjectAltName=IP:$address,IP:$api_service,DNS:kubernetes.default.svc" 2>/dev/null
  echo "$token,admin,admin,system:masters" >tokens.csv
  kubectl config set-cluster lab --server "https://$address:6443" --certificate-authority "$data/cert.pem"
  kubectl config set-credentials admin --token "$token"
  kubectl config set-context lab --cluster lab --user admin
  kubectl config use-context lab
}

start_containerd() {
  mkdir -p cni
  cat >cni/10.conflist <<END
{
  "cniVersion": "1.0.0",
  "name": "lab",
  "plugins": [
    { "type": "ptp", "ipam": { "type": "host-local", "subnet": "$pod_network", "routes": [{ "dst": "0.0.0.0/0" }] } }
  ]
}
END
  cat >containerd.toml <<END
version = 3
root = "$data/containerd"
[plugins.'io.containerd.cri.v1.images'.pinned_images]
sandbox = "docker.io/library/pause:local"
[plugins.'io.containerd.cri.v1.runtime']
restrict_oom_score_adj = true
[plugins.'io.containerd.cri.v1.runtime'.cni]
bin_dirs = ["/usr/lib/cni"]
conf_dir = "$data/cni"
END
  start containerd --config containerd.toml
  wait_for containerd ctr version
  ctr --namespace k8s.io images import --local "$images"
}

start_control_plane() {
  local etcd=http://127.0.0.1:2379
  start etcd --data-dir /run/etcd --listen-client-urls "$etcd" --advertise-client-urls "$etcd"
  start kube-apiserver --etcd-servers "$etcd" --bind-address "$address" --advertise-address "$address" \
    --tls-cert-file cert.pem --tls-private-key-file key.pem --client-ca-file cert.pem --token-auth-file tokens.csv \
    --authorization-mode RBAC --service-account-issuer lab --service-account-key-file key.pem \
    --service-account-signing-key-file key.pem --service-cluster-ip-range "$service_network" \
    --kubelet-preferred-address-types InternalIP
  wait_for kube-apiserver kubectl get --raw /readyz
  start kube-controller-manager --kubeconfig "$kubeconfig" --leader-elect=false --secure-port 0 \
    --service-account-private-key-file key.pem --root-ca-file cert.pem
  start kube-scheduler --kubeconfig "$kubeconfig" --leader-elect=false --secure-port 0
}

start_kubelet() {
  cat >kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
protectKernelDefaults: true
cgroupDriver: cgroupfs
cgroupsPerQOS: false
enforceNodeAllocatable: []
failSwapOn: false
clusterDNS: [$address]
clusterDomain: cluster.local
oomScoreAdj: 0
address: $address
authentication: { anonymous: { enabled: true }, webhook: { enabled: false } }
authorization: { mode: AlwaysAllow }
imageGCHighThresholdPercent: 100
evictionHard: { nodefs.available: 0%, imagefs.available: 0% }
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
END
  start kubelet --config kubelet.yaml --kubeconfig "$kubeconfig" --root-dir "$data/kubelet" --cert-dir "$data/pki" \
    --node-ip "$address"
  wait_for kubelet kubectl wait --for condition=Ready "node/$(hostname)"
}

start_addons() {
  # The zeros leave the settings alone that the box shares with the host.
  start kube-proxy --kubeconfig "$kubeconfig" --cluster-cidr "$pod_network" --oom-score-adj 0 \
    --conntrack-max-per-core 0 --conntrack-tcp-timeout-established 0 --conntrack-tcp-timeout-close-wait 0
  start node "$here/addons/main.ts" "$address" "$data"
}

# Images and volumes are in memory: on a busy disk, containers start slowly, and pg_rewind takes minutes.
mount -t tmpfs -o mode=755 none "$data"
cd "$data"
prepare_node
create_credentials
start_containerd &
importing=$!
start_control_plane
wait "$importing"
start_addons
start_kubelet
wait_for node kubectl get storageclass standard
wait_for kube-controller-manager kubectl get serviceaccount default
