// Jepsen's `:final? true` survives import and export.

import { describe, expect, it } from 'vitest';
import { historyLines } from '../../../../src/history/export/formats.ts';
import { readHistory } from '../../../../src/history/import/read-history.ts';
import type { History } from '../../../../src/history/types.ts';
import { sourceOf } from './sources.ts';

const EDN = `{:type :invoke, :process 0, :f :read, :value nil, :final? false}
{:type :ok, :process 0, :f :read, :value 2}
{:type :invoke, :process 0, :f :read, :value nil, :final? true}
{:type :ok, :process 0, :f :read, :value 5, :final? true}
`;

async function opsOf(text: string): Promise<History> {
  return (await readHistory(sourceOf(text), { as: 'ops' })).history;
}

describe('the final flag', () => {
  it('is set on the marked events only', async () => {
    expect((await opsOf(EDN)).map((op) => op.final)).toEqual([undefined, undefined, true, true]);
  });

  it("is read from Jepsen's JSON", async () => {
    const [op] = await opsOf('{"type":"invoke","process":0,"f":"read","final?":true}\n');
    expect(op?.final).toBe(true);
  });

  it.each(['ordeal', 'jepsen-edn'] as const)('survives an export as %s', async (format) => {
    const history = await opsOf(EDN);
    expect(await opsOf([...historyLines(history, format)].join('\n'))).toEqual(history);
  });
});
