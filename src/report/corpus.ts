// What became of the files of a corpus, in words.

import { formatNumber } from '../base/text.ts';
import type { Hunted } from '../campaign/types.ts';

type Counts = NonNullable<Hunted['corpus']>;

/** `120 read, 40 added; 2 damaged, left out`. */
export function corpusText({ read, written, foreign, damaged, refused }: Counts): string {
  const others = [
    [foreign, 'of another version, system or setting left out'],
    [damaged, 'damaged, left out'],
    [refused, 'could not be written'],
  ] as const;
  const noted = others.flatMap(([many, what]) =>
    many === 0 ? [] : `; ${formatNumber(many)} ${what}`,
  );
  return `${formatNumber(read)} read, ${formatNumber(written)} added${noted.join('')}`;
}
