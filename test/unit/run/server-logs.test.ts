// The ids of failed starts and the proofs of state transfers, on logs that real servers wrote.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { logTemplate } from '../../../src/run/scenarios/log-template.ts';
import { SnapshotWatch } from '../../../src/run/scenarios/snapshot-watch.ts';
import { failedStart } from './support/failed-start.ts';

const read = (name: string): string =>
  readFileSync(new URL(`../../fixtures/server-logs/${name}`, import.meta.url), 'utf8');

const starts: Record<string, { code: number; id: string; formerId: string | null }> = JSON.parse(
  read('ids.json'),
);

describe.each(Object.entries(starts))('the failed start %s', (name, { code, id, formerId }) => {
  const log = (node: string): string => read(`${name}.${node}.log`);

  it.each(['east', 'west'])('has its id on %s', (node) => {
    expect(failedStart([log(node)], { node, code })?.id).toBe(id);
  });

  it('keeps its former id', () => {
    const expected = formerId === null || formerId === id ? undefined : [formerId];
    expect(failedStart([log('east')], { code })?.formerIds).toEqual(expected);
  });

  it('has the same id after an error that the server survived', () => {
    expect(failedStart(['ERROR cannot reach a peer', log('east')], { code })?.id).toBe(id);
  });
});

it('gives each cause a different id', () => {
  const ids = Object.entries(starts).map(
    ([name, { code }]) => failedStart([read(`${name}.east.log`)], { code })?.id,
  );
  expect(new Set(ids).size).toBe(ids.length);
});

describe('a state transfer', () => {
  function proofIn(name: string): string | undefined {
    const watch = new SnapshotWatch(false);
    watch.noteAway(['n3']);
    watch.noteStopped(['n3']);
    watch.noteAvailable(['n3']);
    for (const line of read(name).split('\n'))
      watch.observe('n3', `logs ${logTemplate(line, [])}`, 0, 'n1');
    return watch.install?.event;
  }

  it.each([
    ['etcd', 'applied incoming Raft snapshot'],
    ['mariadb', 'Installed new state from SST'],
    ['mongodb', 'Initial sync done'],
    ['nats', 'Catchup for stream * complete'],
    ['postgresql', 'standby clone * complete'],
    ['redis', 'REPLICA sync: Finished with success'],
    ['zookeeper', 'Getting a snapshot from leader'],
  ])('of %s is proved by "%s"', (server, words) => {
    expect(proofIn(`${server}/transfer.log`)).toContain(words);
  });

  it('has no proof in the log of RabbitMQ, or in a failed start', () => {
    const names = ['rabbitmq/transfer', ...Object.keys(starts).map((name) => `${name}.east`)];
    expect(names.filter((name) => proofIn(`${name}.log`))).toEqual([]);
  });
});
