// Braces in the commands of an attached system's nemeses.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadConfig } from '../../../src/config/load-config.ts';
import { projectWith } from '../../support/project-files.ts';

async function systemWith(heal) {
  const staging = {
    attach: { nodes: { db1: '127.0.0.1:47611' }, ports: [47_611] },
    client: 'etcd',
    nemeses: [{ name: 'stop', inject: 'touch down-{node}', heal, evidence: 'test -e down-{node}' }],
  };
  const folder = projectWith({ 'ordeal.yaml': JSON.stringify({ systems: { staging } }) });
  return (await loadConfig(join(folder, 'ordeal.yaml'))).systems.get('staging');
}

it.each(['{Node}', '{ host }', '{HOST}'])('refuses %s', (written) =>
  expect(systemWith(`rm -f down-${written}`)).rejects.toThrow(
    `heal: unknown placeholder ${written}`,
  ),
);

it.each([
  ['curl "http://{host}:{port}/"', '{port}'],
  ['rm -f down-{nod}', '{nod}'],
  ["ssh {host} 'rm -f down-{Node}'", '{Node}'],
  ["jq '{Node}' members.json", '{Node}'],
  ['sed s/{HOST}/{host}/ start.template | sh', '{HOST}'],
  ['jq {Node} members.json', '{Node}'],
])('accepts %s with a note', async (heal, written) => {
  expect((await systemWith(heal)).notes).toEqual([
    expect.stringContaining(`heal: ${written} is passed on unchanged`),
  ]);
});

it.each([
  "awk '/a/ { next } {print} END {print $1}'",
  `curl -w '%{http_code}' -d '{"node": {"up": true}}' localhost`,
  "kubectl get pods -o jsonpath='{range .items[*]}{.metadata.name}{end}'",
  `echo \${PATH} {a,b} {1..3}; { true; }; find . -exec ls {} +`,
  "docker inspect -f '{{if .Node}}{{ host }}{{else}}-{{end}}' db",
])('keeps %s', async (heal) => {
  const { notes, faults } = await systemWith(heal);
  expect([notes, faults[0].commands('db1', '127.0.0.1').heal]).toEqual([undefined, heal]);
});
