// What the facts of S3 read from the services of MinIO and SeaweedFS.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openProject } from '../../../src/config/compose/open-project.ts';
import { identify } from '../../../src/config/compose/recognize/identify.ts';
import { inferLogin } from '../../../src/config/compose/recognize/logins.ts';
import { serverNamed } from '../../../src/registry/servers.ts';
import { projectWith } from '../../support/project-files.ts';

const MINIO = 'minio/minio';
const WEED = 'chrislusf/seaweedfs';

function read(services: object, files = {}) {
  const folder = projectWith({ 'compose.yaml': JSON.stringify({ services }), ...files });
  return [...openProject(join(folder, 'compose.yaml')).services.values()];
}

it.each([
  [
    MINIO,
    'server --certs-dir /certs http://n{1...4}:9000/d{09...10}',
    { isClustered: true, dataDirectories: ['/d09', '/d10'] },
  ],
  [MINIO, 'server http://n1/a http://n2/b', { dataDirectories: ['/a'] }],
  [
    MINIO,
    'server /data --console-address :9001 --address :9100',
    { isClustered: false, ports: [9100] },
  ],
  [MINIO, 'mc mb local/files', { kind: 'tool' }],
  [
    WEED,
    '-v=1 master -peers=n1:9333,n2:9333',
    { variant: 'masters', isClustered: true, ports: [9333] },
  ],
  [
    WEED,
    'volume -mserver=master:9333 -port 8081 -dir=/a,/b',
    { variant: 'volumes', ports: [8081], dataDirectories: ['/a', '/b'] },
  ],
  [WEED, 'filer -master=master:9333', { variant: 'filers' }],
  [WEED, 'filer -s3 -s3.port=8400', { kind: 'proxy', ports: [8400] }],
  [WEED, 's3 -filer=filer:8888', { kind: 'proxy', ports: [8333] }],
  [WEED, 'server -s3', { kind: 'data', ports: [8333] }],
  [WEED, 'webdav -filer filer', { kind: 'tool' }],
])('describes %s %s', (image, command, part) => {
  expect(identify(read({ n1: { image, command } })[0])).toMatchObject(part);
});

it("infers MinIO's default login", () => {
  const services = read({ n1: { image: MINIO, command: 'server /data' } });
  expect(inferLogin(serverNamed('s3'), services).settings).toEqual({
    user: 'minioadmin',
    password: 'minioadmin',
  });
});

it.each([
  [undefined, 'Admin-secret'],
  ['Read', 'Read-secret'],
])('infers the key of the user %s from the gateway of SeaweedFS', (user, password) => {
  const identities = ['Read', 'Admin'].map((right) => ({
    credentials: [{ accessKey: right, secretKey: `${right}-secret` }],
    actions: [right],
  }));
  const services = read(
    {
      n1: { image: WEED, command: 'volume' },
      n2: { image: WEED, command: 's3 -config=/s3.json', volumes: ['./s3.json:/s3.json'] },
    },
    { 's3.json': JSON.stringify({ identities }) },
  );
  expect(inferLogin(serverNamed('s3'), services, user)).toMatchObject({
    settings: { password },
    source: 'the configuration of n2',
  });
});
