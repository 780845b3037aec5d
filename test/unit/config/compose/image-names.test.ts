// A server's image is recognised under any registry and vendor's name, and its tools are not.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { openProject } from '../../../../src/config/compose/open-project.ts';
import { identify, isServerNode } from '../../../../src/config/compose/recognize/identify.ts';
import { inferLogin } from '../../../../src/config/compose/recognize/logins.ts';
import { draftConfig } from '../../../../src/config/draft-config.ts';
import { serverNamed } from '../../../../src/registry/servers.ts';
import { projectWith } from '../../../support/project-files.ts';

const DIGEST = `@sha256:${'0'.repeat(64)}`;
const project = (services: object) =>
  projectWith({ 'compose.yaml': JSON.stringify({ name: 'stack', services }) });
const read = (...services: object[]) => {
  const folder = project(Object.fromEntries(services.map((each, at) => [`s${at}x`, each])));
  return [...openProject(join(folder, 'compose.yaml')).services.values()];
};
const words = (text: string) => text.trim().split(/\s+/);

it.each(
  Object.entries({
    etcd: `quay.io/coreos/etcd:v3.5.21 gcr.io/etcd-development/etcd registry.k8s.io/etcd:3.5.16-0 k8s.gcr.io/etcd-amd64
      bitnamilegacy/etcd rancher/mirrored-coreos-etcd rancher/hardened-etcd cgr.dev/chainguard/etcd-fips`,
    redis: `localhost:5000/redis registry.example:5000/mirror/library/redis:7${DIGEST} redis${DIGEST}
      public.ecr.aws/docker/library/redis redis/redis-stack-server valkey/valkey-bundle acme/dhi-redis
      cgr.dev/chainguard/redis-server-bitnami cgr.dev/acme/valkey-iamguarded registry.redhat.io/rhel9/redis-7
      quay.io/sclorg/redis-6-c9s centos/redis-5-centos7 acme/bitnami-redis-cluster ubuntu/redis`,
    postgresql: `bitnami/postgresql-repmgr soldevelo/postgresql-repmgr percona/percona-distribution-postgresql
      ghcr.io/cloudnative-pg/postgresql:17 crunchydata/crunchy-postgres ghcr.io/zalando/spilo-17
      quay.io/sclorg/postgresql-16-c9s timescale/timescaledb-ha supabase/postgres dhi.io/postgres`,
    mongodb: `mongodb/mongodb-community-server mongodb/mongodb-enterprise-server percona/percona-server-mongodb
      bitnami/mongodb-sharded cgr.dev/chainguard/mongodb centos/mongodb-36-centos7 arm64v8/mongo`,
    mysql: `mysql/mysql-server container-registry.oracle.com/mysql/community-server mariadb/server
      container-registry.oracle.com/mysql/enterprise-server percona/percona-server percona/percona-xtradb-cluster
      percona/percona-xtradb-cluster-operator:1.13.0-pxc8.0
      bitnami/mariadb-galera codership/mysql-galera quay.io/sclorg/mysql-80-c9s yobasystems/alpine-mariadb`,
    zookeeper: `confluentinc/cp-zookeeper wurstmeister/zookeeper quay.io/debezium/zookeeper bitnami/zookeeper
      cgr.dev/acme/zookeeper-iamguarded-fips`,
    nats: 'nats:2-alpine synadia/nats-server bitnami/nats cgr.dev/chainguard/nats',
    rabbitmq:
      'rabbitmq:4-management pivotalrabbitmq/rabbitmq masstransit/rabbitmq bitnami/rabbitmq',
    s3: 'quay.io/minio/minio quay.io/minio/aistor/minio bitnami/minio cgr.dev/chainguard/minio-fips',
  }),
)('recognises the images of %s', (name, list) => {
  const images = words(list);
  const found = read(...images.map((image) => ({ image }))).map((service, at) => [
    images[at],
    isServerNode(identify(service)) && identify(service).server.name,
  ]);
  expect(found).toEqual(images.map((image) => [image, name]));
});

it.each(
  words(`oliver006/redis_exporter bitnami/redis-exporter redis/redisinsight rediscommander/redis-commander
    quay.io/spotahome/redis-operator mongo-express percona/mongodb_exporter percona/percona-server-mongodb-operator
    mongodb/mongodb-kubernetes-operator prom/mysqld-exporter percona/percona-xtradb-cluster-operator
    prometheuscommunity/postgres-exporter cgr.dev/chainguard/prometheus-redis-exporter-fips dpage/pgadmin4
    natsio/prometheus-nats-exporter natsio/nats-server-config-reloader natsio/nats-box bitnami/natscli
    kbudde/rabbitmq-exporter elkozmon/zoonavigator dabealu/zookeeper-exporter bitnami/minio-client
    bitnami/minio-object-browser bitnami/os-shell`),
)('takes %s neither for a server nor for an application', async (image) => {
  const db = { image: 'bitnami/etcd' };
  const folder = project({ db1: db, db2: db, db3: db, extra1: { image, expose: [9999] } });
  const { groups, client } = parse((await draftConfig(folder, null)).text).systems.stack;
  const [tool] = read({ image, expose: [6379, 27_017, 3306, 5432, 4222] });
  expect(isServerNode(identify(tool))).toBe(false);
  expect(client.name).toBe('etcd');
  expect(groups?.etcd.nodes ?? ['db1', 'db2', 'db3']).toEqual(['db1', 'db2', 'db3']);
});

it("does not take a user's program for the server that its publisher's name contains", () => {
  const [service] = read({ image: 'ghcr.io/acme/go-redis/server', expose: [7000] });
  expect(isServerNode(identify(service))).toBe(false);
});

it.each([
  ['public.ecr.aws/bitnami/redis', [], '/bitnami/redis/data'],
  ['mirror.example/bitnami/containers/redis', [], '/bitnami/redis/data'],
  ['acme/bitnami-redis', [], '/bitnami/redis/data'],
  ['cgr.dev/chainguard/valkey-server-bitnami', [], '/bitnami/valkey/data'],
  ['registry.example:5000/infra/redis', ['/bitnami/redis/data'], '/bitnami/redis/data'],
  ['registry.example:5000/infra/redis', [], '.'],
  ['registry.example/library/redis', ['/bitnami/redis/data'], '.'],
  ['valkey/valkey', ['/bitnami/valkey/data'], '.'],
])('%s with the volumes %j keeps its data in %s', (image, volumes, directory) => {
  expect(identify(read({ image, volumes })[0]).dataDirectories).toEqual([directory]);
});

it("reads the variables of Bitnami's NATS", () => {
  const common = { NATS_ENABLE_AUTH: 'yes', NATS_EXTRA_ARGS: '-js -sd /bitnami/nats/data' };
  const [plain, withToken] = read(
    { image: 'bitnami/nats', environment: { ...common, NATS_PASSWORD: 'a' } },
    { image: 'bitnami/nats', environment: { ...common, NATS_TOKEN: 'b' } },
  );
  const loginOf = (service) => inferLogin(serverNamed('nats'), [service]).settings;
  expect(identify(plain).dataDirectories).toEqual(['/bitnami/nats/data']);
  expect([plain, withToken].map(loginOf)).toEqual([
    { user: 'nats', password: 'a' },
    { token: 'b' },
  ]);
});

it.each([
  [{}, true],
  [{ RABBITMQ_MANAGEMENT_ALLOW_WEB_ACCESS: 'true' }, false],
])(
  "notes whether Bitnami's RabbitMQ with %j refuses remote logins",
  async (environment, refuses) => {
    const { notes } = await draftConfig(
      project({ mq: { image: 'bitnami/rabbitmq', environment } }),
      null,
    );
    expect(notes.join().includes('only from localhost')).toBe(refuses);
  },
);

it("takes a member that delays Bitnami's start script for a server", async () => {
  const [image, scripts] = ['bitnami/mariadb-galera', '/opt/bitnami/scripts/mariadb-galera'];
  const command = `sleep 10 && exec ${scripts}/entrypoint.sh ${scripts}/run.sh`;
  const late = { image, entrypoint: ['sh', '-c', command] };
  const { text } = await draftConfig(project({ db1: { image }, db2: late, db3: late }), null);
  expect(parse(text).systems.stack.clientServices).toEqual(['db1', 'db2', 'db3']);
});
