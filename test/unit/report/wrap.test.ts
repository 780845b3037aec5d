import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Line, plainText, span } from '../../../src/report/line.ts';
import { wrapLine } from '../../../src/report/terminal/wrap.ts';

function wrapped(line: Line, columns: number): readonly string[] {
  return wrapLine(line, columns).map(plainText);
}

describe('a line on a terminal', () => {
  it('stays as it is where it fits', () => {
    const line: Line = ['  fits'];
    expect(wrapLine(line, 6)).toEqual([line]);
  });

  it('goes on below the column that it belongs to', () => {
    const line: Line = [
      span('strong', '  partition'),
      '  cuts links: halves, one node, the leader',
    ];
    expect(wrapped(line, 40)).toEqual([
      '  partition  cuts links: halves, one',
      '             node, the leader',
    ]);
  });

  it('goes on where it began where its last column has too little room', () => {
    expect(wrapped(['  f1  a name that is long  and what it is'], 30)).toEqual([
      '  f1  a name that is long  and',
      '      what it is',
    ]);
  });

  it('takes what adjoins for one word, whatever its style', () => {
    const line: Line = [
      'a latency of ',
      span('dim', '1.2s'),
      span('unknown', '; slow'),
      ' and so on',
    ];
    expect(wrapped(line, 17)).toEqual(['a latency of', '1.2s; slow and so', 'on']);
  });

  it('leaves commands whole: they are there to be copied', () => {
    const line: Line = ['Repeat  ', span('command', 'npx ordeal run raft-kv --seed 7')];
    expect(wrapLine(line, 20)).toEqual([line]);
  });

  it('keeps every word, its style and the order, and breaks no word', async () => {
    const word = fc.stringMatching(/^[a-z]{1,12}$/);
    const gap = fc.constantFrom(' ', '  ');
    const text = fc.array(fc.tuple(word, gap), { minLength: 1 }).map((all) => all.flat().join(''));
    await fc.assert(
      fc.property(text, text, fc.integer({ min: 14, max: 60 }), (one, other, columns) => {
        const lines = wrapLine([one, span('strong', other)], columns);
        const words = (line: Line) =>
          line.flatMap((part) => (typeof part === 'string' ? [span('plain', part)] : [part]));
        const split = (line: Line) =>
          words(line).flatMap(({ style, text: each }) =>
            each.split(/ +/).flatMap((w) => (w === '' ? [] : [`${style} ${w}`])),
          );
        expect(lines.flatMap(split)).toEqual(split([one, span('strong', other)]));
        for (const line of lines)
          expect(plainText(line).trimEnd().length).toBeLessThanOrEqual(columns + 12);
      }),
    );
  });
});
