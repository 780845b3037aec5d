// A StatefulSet of three etcd members for scripts/lab/kubernetes.sh. That cluster has neither DNS
// nor a storage class, so the pods share a hosts file and keep their data in a host directory.

const MEMBERS = [0, 1, 2].map((index) => `etcd-${index}=http://etcd-${index}:2380`).join();
const START = `
flock /etc/hosts sh -c 'others=\`grep -v " $NAME" /etc/hosts\`; printf "%s\\n" "$others" "$IP $NAME" >/etc/hosts'
exec etcd --name $NAME --data-dir /data/$NAME --initial-cluster ${MEMBERS} \\
  --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://$NAME:2380 \\
  --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://$NAME:2379`;

export const ETCD_PODS = JSON.stringify({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'etcd' },
  spec: {
    replicas: 3,
    podManagementPolicy: 'Parallel',
    selector: { matchLabels: { app: 'etcd' } },
    template: {
      metadata: { labels: { app: 'etcd' } },
      spec: {
        enableServiceLinks: false,
        containers: [
          {
            name: 'etcd',
            image: 'etcd:local',
            command: ['sh', '-c', START],
            resources: { limits: { memory: '300Mi' } },
            env: [
              { name: 'NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
              { name: 'IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
            ],
            volumeMounts: [
              { name: 'hosts', mountPath: '/etc/hosts' },
              { name: 'data', mountPath: '/data' },
            ],
          },
        ],
        volumes: [
          { name: 'hosts', hostPath: { path: '/run/etcd-hosts', type: 'FileOrCreate' } },
          { name: 'data', hostPath: { path: '/run/etcd-pods', type: 'DirectoryOrCreate' } },
        ],
      },
    },
  },
});
