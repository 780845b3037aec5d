// What `ordeal hunt SYSTEM` does: a guided search with everything that the system bears.

import { randomSeed } from '../../base/random.ts';
import { systemNamed } from '../../registry/named.ts';
import { registryFor } from '../../registry/open.ts';
import { span } from '../../report/line.ts';
import { createSimRuntime } from '../../runtime/sim/sim-runtime.ts';
import { openCorpus } from '../../search/guided/corpus-folder.ts';
import type { System } from '../../system/system.ts';
import { type CommandContext, readOptions } from '../command.ts';
import type { ExitCode } from '../exit-codes.ts';
import type { HuntOptions } from '../options/hunt.ts';
import { planHunt } from '../run/hunt.ts';
import { runOptions } from '../run/options.ts';
import { search } from '../run/search.ts';

export async function run(
  { output, version }: CommandContext,
  [systemName = '']: readonly string[],
  { time: budgetMs, corpus, ...given }: HuntOptions,
): Promise<ExitCode> {
  const registry = await registryFor([systemName], given.config);
  const { implementation } = systemNamed(systemName, registry);
  const asked = { ...readOptions(runOptions, {}), ...given };
  const { system, first, options } = planHunt(systemName, asked, registry, {
    capabilities: await createSimRuntime().capabilities(implementation),
    drawSeed: randomSeed,
  });
  for (const text of lacksOf(system)) output.progress([span('dim', 'note  '), ` ${text}`]);
  const source = system.source?.sha256;
  const folder = corpus === null ? null : openCorpus(corpus, first, version, source);
  return search(output, registry, first, options, { budgetMs, folder });
}

/** What a system does not tell, and what the search then cannot do. */
function lacksOf({ name, moments = [], invariants = [] }: System): readonly string[] {
  return [
    ...(moments.length > 0 ? [] : [`${name} declares no moments: faults strike at any time`]),
    ...(invariants.length > 0
      ? []
      : [`${name} declares no invariants: only what clients see is judged`]),
  ];
}
