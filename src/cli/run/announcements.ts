// The notes that are printed before a system starts.

import { BUNDLED, isBundled } from '../../registry/registry.ts';
import type { ChosenRuntime } from '../../runtime/choose-runtime.ts';
import { versionNotes } from '../../runtime/sim/nodejs/versions.ts';
import type { Chosen } from '../../spec/choose-parts.ts';
import { settingArguments } from '../../spec/settings.ts';

/** The choices that Ordeal made for the user. */
export function announcements(
  { system: { name, source, implementation, notes = [] }, finding, bugs, inherited }: Chosen,
  { runtime, why }: ChosenRuntime,
): readonly string[] {
  const texts: string[] = [];
  if (source !== undefined && isBundled(name)) {
    const other = `${BUNDLED}${name}`;
    texts.push(`using ${name} from ${source.file}; the bundled system is ${other}`);
  }
  texts.push(...notes);
  if (runtime.name === 'sim') texts.push(...versionNotes(implementation));
  if (why !== null) texts.push(`runtime ${runtime.name}: ${why}`);
  if (finding !== null) texts.push(`${finding.name}: ${finding.shows} (${finding.source})`);
  const taken = settingArguments(inherited);
  if (taken.length > 0) {
    const origin = finding?.name ?? `planted bug ${bugs.map((bug) => bug.name).join(', ')}`;
    texts.push(`${origin} sets ${taken.join(' ')}`);
  }
  return texts;
}
