// What became of the files of a corpus, in words.

import { formatNumber } from '../base/text.ts';
import type { Hunted } from '../campaign/types.ts';

type Counts = NonNullable<Hunted['corpus']>;

/** `120 read, 40 added; 2 skipped (corrupt)`. */
export function corpusText({ read, written, foreign, damaged, refused }: Counts): string {
  const others = [
    [foreign, 'skipped (different version, program or settings)'],
    [damaged, 'skipped (corrupt)'],
    [refused, 'could not be written'],
  ] as const;
  const noted = others.flatMap(([many, what]) =>
    many === 0 ? [] : `; ${formatNumber(many)} ${what}`,
  );
  return `${formatNumber(read)} read, ${formatNumber(written)} added${noted.join('')}`;
}
