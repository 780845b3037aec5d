// The script of a sweep's report: filters the table of points by text and status.

import { count } from '../../../base/text.ts';

/** Laying out more rows than this on every keystroke would make typing slow. */
const EXPANDED_ROWS_MAX = 300;

/** Returns the number of matching points. */
function filterPoints(text: string, status: string): number {
  let total = 0;
  for (const group of document.querySelectorAll<HTMLDetailsElement>('#points details')) {
    const title = group.querySelector('b')?.textContent;
    const rows = [...group.querySelectorAll<HTMLTableRowElement>('tbody tr')];
    for (const row of rows) {
      const hasText = `${title} ${row.textContent}`.toLowerCase().includes(text);
      row.hidden = !hasText || (status !== '' && row.querySelector(`.${status}`) === null);
    }
    const matches = rows.filter(({ hidden }) => !hidden).length;
    total += matches;
    group.hidden = matches === 0;
    group.open = total <= EXPANDED_ROWS_MAX;
  }
  return total;
}

const bar = document.querySelector<HTMLElement>('#points .filter');
bar?.removeAttribute('hidden');
bar?.addEventListener('input', () => {
  const text = bar.querySelector('input')?.value.trim().toLowerCase() ?? '';
  const matches = filterPoints(text, bar.querySelector('select')?.value ?? '');
  bar.querySelector('output')?.replaceChildren(count(matches, 'point'));
});
