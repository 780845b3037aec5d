import { describe, expect, it } from 'vitest';
import { connection } from '../../../nemeses/connection/connection.ts';
import { createRandom } from '../../../src/base/random.ts';
import { checkCapabilities } from '../../../src/faults/capabilities.ts';
import { planProblems } from '../../../src/faults/plan/rules.ts';
import { nemesesFor } from '../../../src/faults/possible.ts';
import { linksOf } from '../../../src/faults/wanted.ts';
import { doubtFaults } from '../../../src/run/judging/fault-facts.ts';
import { resolveFault } from './support/resolve.ts';

const nodes = ['app-1', 'app-2', 'db', 'mailer'];
const link = (from, to) => ({ from, to });
const view = {
  nodes,
  running: nodes,
  leader: null,
  clients: [link('c0', 'app-2'), link('c1', 'app-1'), link('c12', 'app-1')],
  traffic: [
    { from: 'app-1', to: 'db', port: 5432 },
    { from: 'app-1', to: 'mailer', port: 25 },
    { from: 'app-2', to: 'db', port: 5432 },
    { from: 'migrate', to: 'db', port: 5432 },
  ],
};
const fault = (links) => ({
  id: 'f1',
  kind: 'connection',
  at: 0,
  until: 1_000,
  params: { links, effect: { type: 'lost-reply' }, percent: 10 },
});
const aimsOf = (links, changes = {}) => {
  const texts = Array.from({ length: 30 }, (_, seed) =>
    connection.text(resolveFault(fault(links), { ...view, ...changes }, createRandom(seed))),
  );
  return [...new Set(texts.map((text) => text.split(' on ')[1]))].sort();
};

describe('the links of a connection fault', () => {
  it('are those from the callers of one service', () => {
    expect(aimsOf('services')).toEqual(['app-1 → db, app-2 → db', 'app-1 → mailer']);
    expect(aimsOf('services', { running: ['app-1', 'mailer'] })).toEqual(['app-1 → mailer']);
  });

  it('are those from all clients to the nodes that they use', () => {
    expect(aimsOf('clients')).toEqual(['clients → app-1 app-2']);
    expect(aimsOf('clients', { clients: [] })).toEqual(['clients → app-1 app-2 db mailer']);
  });

  it('are the clients’ if no node calls another, with a note', () => {
    expect(
      resolveFault(fault('services'), { ...view, traffic: [] }, createRandom(1)),
    ).toMatchObject({
      links: [link('c*', 'app-1'), link('c*', 'app-2')],
      note: expect.stringMatching(/clients/),
    });
  });

  it('are the clients’ in about half of the generated faults, and always with one node', () => {
    const drawn = (among) =>
      Array.from({ length: 400 }, (_, seed) => connection.draw(createRandom(seed), among)).filter(
        ({ params }) => params.links === 'clients',
      ).length;
    expect(Math.abs(drawn(nodes) - 200)).toBeLessThan(40);
    expect(drawn(['app'])).toBe(400);
  });

  it('are those to all datastores, or else those to a service', () => {
    expect(aimsOf('datastores', { httpCalls: [link('app-1', 'mailer')] })).toEqual([
      'app-1 → db, app-2 → db',
    ]);
    expect(aimsOf('datastores', { httpCalls: view.traffic })).toEqual(aimsOf('services'));
  });

  it('must join known nodes', () => {
    const links = [link('c*', 'db'), link('c1', 'db'), link('db', 'c*'), link('db', 'db')];
    const problems = planProblems([fault(links)], { nodes, timeLimitMs: 1_000 });
    expect(problems.map(({ path }) => path)).toEqual([
      '/0/params/links/1/from',
      '/0/params/links/2/to',
      '/0/params/links/3',
    ]);
  });

  it('shrink one by one, and follow the nodes into a smaller cluster', () => {
    const links = [link('c*', 'n3'), link('n2', 'n3')];
    expect(connection.aimed(fault('services'), { links })).toEqual(fault(links));
    expect(connection.narrower(fault(links))).toEqual([fault([links[1]]), fault([links[0]])]);
    expect(connection.among(fault(links), new Map([['n3', 'n1']]))).toEqual(
      fault([link('c*', 'n1')]),
    );
    expect(connection.among(fault(links), new Map([['n2', 'n1']]))).toBeNull();
  });
});

describe('the closing faults', () => {
  const [combined, , outage] = connection.closing.map(({ fields }) => ({
    ...fault([]),
    ...fields,
  }));

  it('need decoders only for the effects that depend on a protocol', () => {
    expect(connection.needs(combined)).toContain('decode-calls');
    expect(connection.needs(outage)).not.toContain('decode-calls');
  });

  it('shrink by one effect at a time', () => {
    expect(connection.narrower(combined).map(({ params }) => params.effect.length)).toEqual([
      3, 3, 3, 3,
    ]);
  });

  it('take effect on a stack without a database, a pipeline or an idle connection', async () => {
    let hit = 0;
    const exchanges = async (_, { effect }) =>
      effect.type === 'clean-close'
        ? { seen: hit, hit, abandoned: 0 }
        : { seen: 0, hit: 0, abandoned: 0 };
    const collector = connection.evidence(
      { ...combined.params, links: [link('app', 'api')] },
      { cluster: { links: { exchanges } }, mechanism: () => 'relay' },
    );
    await collector.before();
    expect(await collector.conclude()).toMatchObject({ effective: false, missed: true });
    hit = 2;
    expect(await collector.conclude()).toMatchObject({
      effective: true,
      summary: '2 × closed before the reply on app → api',
    });
  });

  it('include an outage, which cannot be partial', () => {
    expect(connection.problems(outage, nodes)).toEqual([]);
    expect(connection.problems({ params: { ...outage.params, percent: 50 } }, nodes)).toEqual([
      { field: 'params/percent', message: 'must be 100 for an outage, got 50' },
    ]);
  });
});

it('overlapping faults on one link both stay in force', () => {
  const faults = ['reset', 'lost-reply'].map((type) => ({ effect: { type }, percent: 5 }));
  const asks = faults.map((each) => connection.asks({ links: [link('a', 'b')], ...each }));
  expect(linksOf(asks)).toMatchObject([{ from: 'a', to: 'b', exchanges: faults }]);
});

it('is refused where nodes have no TCP connections, and is no default of a search', () => {
  const capabilities = { 'disturb-clients': { available: true, mechanism: 'simulated' } };
  expect(() => checkCapabilities([fault('clients')], capabilities, 'sim')).toThrow(
    'fault f1 (connection): it acts on the TCP connections of servers',
  );
  expect(nemesesFor({})).not.toContain('connection');
});

describe('the evidence', () => {
  async function evidenceOf(seen, hit) {
    let counts = { seen: 50, hit: 5, abandoned: 2 };
    const collector = connection.evidence(
      { links: [link('app', 'db')], effect: { type: 'lost-reply' }, percent: 10 },
      { cluster: { links: { exchanges: async () => counts } }, mechanism: () => 'relay' },
    );
    await collector.before();
    counts = { seen: 50 + seen, hit: 5 + hit, abandoned: 2 + hit };
    return await collector.conclude();
  }

  async function doubtsOf(isGenerated, ...counts) {
    const history = [{ index: 0, time: 1, type: 'invoke', process: 0, f: 'read' }];
    const evidence = await Promise.all(counts.map(([seen, hit]) => evidenceOf(seen, hit)));
    const records = [
      { kind: 'kill', evidence: { effective: true } },
      ...evidence.map((each) => ({ kind: 'connection', evidence: each })),
    ].map((record, index) => ({ ...record, id: `f${index}`, injectedAt: 0, healedAt: 2 }));
    return doubtFaults(history, records, records, isGenerated).map(({ text }) => text);
  }

  it('counts only the exchanges since the injection', async () => {
    expect(await evidenceOf(41, 4)).toEqual({
      effective: true,
      summary: 'reply lost in 4 of 41 exchanges on app → db; the caller gave up on 4',
      mechanism: 'relay',
      measurements: { 'app→db': { seen: 41, hit: 4, abandoned: 4 } },
    });
  });

  it('excuses a quiet link only in a generated plan in which another such fault hit', async () => {
    const silent =
      'fault f1 (connection) has no evidence of taking effect: no exchange took place on app → db';
    expect(await doubtsOf(true, [0, 0], [3, 0], [41, 4])).toEqual([]);
    expect(await doubtsOf(false, [0, 0], [41, 4])).toEqual([silent]);
    expect(await doubtsOf(true, [0, 0])).toEqual([silent]);
  });

  it('never excuses a busy link on which nothing was hit', async () => {
    expect(await doubtsOf(true, [500, 0], [41, 4])).toEqual([
      'fault f1 (connection) has no evidence of taking effect: reply lost in 0 of 500 exchanges on app → db',
    ]);
  });
});
