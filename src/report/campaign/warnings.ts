// Groups the warnings of a campaign's cells, in the form in which reporters show failures.

import { titleOfGroup } from '../../campaign/group-title.ts';
import type { CampaignSummary, SummaryGroup } from '../../campaign/summary.ts';
import { BROAD_ENTRY } from '../../verdict/entry-warnings.ts';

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
      } else {
        group.cells.push(id);
        // Each cell can have other findings that a broad entry hid.
        if (code === BROAD_ENTRY && !group.text.includes(text))
          warned.set(signature, { ...group, text: `${group.text}; ${text}` });
      }
    }
  }
  return [
    ...groups.map((group) => ({ ...group, signature: titleOfGroup(group) })),
    ...warned.values(),
  ];
}
