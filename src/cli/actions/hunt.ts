// What `ordeal hunt SYSTEM` does: a search with everything that the system bears.

import { resolve } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { randomSeed } from '../../base/random.ts';
import { hasServers, nodeKindOf } from '../../registry/node-kind.ts';
import { registryFor } from '../../registry/open.ts';
import { span } from '../../report/line.ts';
import { prepareSimulation } from '../../runtime/choose-runtime.ts';
import { versionNotes } from '../../runtime/sim/nodejs/versions.ts';
import { storesFiles } from '../../search/applicable.ts';
import { openCorpus } from '../../search/open-corpus.ts';
import { settingNotes } from '../../spec/make-spec.ts';
import { planHunt } from '../../spec/plan-hunt.ts';
import type { System } from '../../system/system.ts';
import type { CommandContext } from '../command.ts';
import type { ExitCode } from '../exit-codes.ts';
import { prepareGate } from '../gate/prepare.ts';
import type { HuntOptions } from '../options/hunt.ts';
import { requestOf } from '../run/request.ts';
import { search } from '../run/search.ts';

export async function run(
  { output, version }: CommandContext,
  [systemName = '']: readonly string[],
  { time: budgetMs, corpus, acceptChanges, known, reporter, ...given }: HuntOptions,
): Promise<ExitCode> {
  if (acceptChanges && corpus === null)
    throw new UsageError({
      message: '--accept-changes needs --corpus',
      hint: 'add --corpus, or omit --accept-changes',
    });
  const registry = await registryFor([systemName], given.config);
  const reporting = prepareGate({ known, reporter }, [registry.config?.path]);
  const { chosen, first } = planHunt(requestOf(systemName, given), registry, randomSeed());
  const { system } = chosen;
  const notes = [
    ...lacksOf(system),
    ...(first.open.includes('nemesis') && hasServers(system) && !storesFiles(system, first.spec)
      ? ['storage faults are left out: no Node.js node has a separate volume for its data']
      : []),
    ...settingNotes(system, first.spec),
    ...versionNotes(system.implementation),
  ];
  const note = (text: string): void => output.progress([span('dim', 'note  '), ` ${text}`]);
  for (const text of notes) note(text);
  await prepareSimulation([nodeKindOf(system, first.spec)], note);
  const ignoredFiles = [resolve(given.out), ...reporting.files];
  const context = { version, registry, note, ignoredFiles, acceptChanges };
  const folder = corpus === null ? null : await openCorpus(corpus, first, context);
  return search(output, chosen, first, { ...given, reporting }, { budgetMs, folder });
}

/** What a system does not tell, and what the search then cannot do. */
function lacksOf({ name, moments = [], invariants = [] }: System): readonly string[] {
  return [
    ...(moments.length > 0
      ? []
      : [`${name} declares no moments (triggers): faults are injected at random times`]),
    ...(invariants.length > 0
      ? []
      : [`${name} declares no invariants: only the client history is checked`]),
  ];
}
