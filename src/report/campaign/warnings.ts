// Groups the warnings of a campaign's cells, in the form in which reporters show failures.

import type { CampaignSummary, SummaryGroup } from '../../campaign/summary.ts';

/** Cells with the same failure or warning. Reporters use `gate` only to choose a colour. */
export interface ShownGroup extends Omit<SummaryGroup, 'status'> {
  readonly status: SummaryGroup['status'] | 'warning';
}

/** The failures, then a group for each system and warning code, with the texts of its first cell. */
export function shownGroups({ groups, cells }: CampaignSummary): readonly ShownGroup[] {
  const warned = new Map<string, ShownGroup & { readonly cells: string[] }>();
  for (const { id, system, directory, repeat, warnings = [] } of cells) {
    for (const code of new Set(warnings.map((each) => each.code))) {
      const text = warnings.flatMap((each) => (each.code === code ? each.text : [])).join('; ');
      const signature = `${system} ${code}`;
      const group = warned.get(signature);
      if (group === undefined) {
        const first = { signature, text, directory, repeat, cells: [id] };
        warned.set(signature, { ...first, status: 'warning', gate: 'unknown', issue: null });
      } else group.cells.push(id);
    }
  }
  return [...groups, ...warned.values()];
}
