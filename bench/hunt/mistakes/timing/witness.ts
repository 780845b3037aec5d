// Runs the witness in the file named on the command line, and prints its verdict. witnesses.ts
// bundles this program with and without a mistake.

import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import type { Verdict } from '../../../../checkers/checker.ts';
import { sleep } from '../../../../src/base/clock.ts';
import { assert } from '../../../../src/base/errors.ts';
import type { JsonObject } from '../../../../src/base/json.ts';
import type { Body, NodeId } from '../../../../src/node/types.ts';
import { bundled } from '../../../../src/registry/registry.ts';
import type { RunSpec } from '../../../../src/run/types.ts';
import { createSimRuntime } from '../../../../src/runtime/sim/sim-runtime.ts';
import { simulate } from '../../../../src/search/simulate.ts';

/** Requests that no workload can express. They are sent one at a time to a healthy cluster. */
interface Dialogue {
  readonly system: string;
  readonly nodes: readonly NodeId[];
  readonly options: JsonObject;
  readonly seed: number;
  readonly requests: readonly {
    readonly node: NodeId;
    readonly body: Body;
    /** Fields that the reply is guaranteed to have. */
    readonly expected: JsonObject;
  }[];
}

type Witness = RunSpec | { readonly spec: RunSpec } | Dialogue;

/** Virtual time before each request, enough for an election or for gossip to spread. */
const PAUSE_MS = 3_000;
const TIMEOUT_MS = 10_000;

const [path] = process.argv.slice(2);
assert(path !== undefined, 'the first argument is the file of a witness');
process.stdout.write(await verdictOf(JSON.parse(readFileSync(path, 'utf8'))));

async function verdictOf(witness: Witness): Promise<Verdict> {
  if ('requests' in witness) return checkReplies(witness);
  const spec = 'spec' in witness ? witness.spec : witness;
  const { results } = await simulate({ ...spec, invariants: false }, { registry: bundled });
  assert(results.outsidePromise === undefined, 'a witness respects what the system assumes');
  return results.verdict;
}

async function checkReplies({ requests, ...given }: Dialogue): Promise<Verdict> {
  const implementation = bundled.systems.get(given.system)?.implementation;
  assert(implementation !== undefined, 'a witness names a bundled system');
  const cluster = await createSimRuntime().start(
    { ...given, implementation, runId: 'witness', bugs: [], directory: '' },
    new AbortController().signal,
  );
  try {
    assert('messages' in cluster, 'bundled systems take messages');
    for (const [index, { node, body, expected }] of requests.entries()) {
      await sleep(cluster.clock, PAUSE_MS);
      const connection = await cluster.messages.connect(`c${index}`, node);
      const reply = await connection.request(body, TIMEOUT_MS);
      connection.close();
      if (reply.kind !== 'reply') return 'unknown';
      if (isDeepStrictEqual(reply.body, { ...reply.body, ...expected })) continue;
      process.stderr.write(`request ${index + 1} got ${JSON.stringify(reply.body)}`);
      return 'invalid';
    }
    return 'valid';
  } finally {
    await cluster.stop();
  }
}
