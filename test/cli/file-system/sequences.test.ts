// Compares random operation sequences on Ordeal's file system with the same ones on real ext4.

import { beforeAll, describe, expect, it } from 'vitest';
import { isThere } from '../../support/requirements.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { scaled } from '../../support/tiers.ts';
import { canMount, useDisk } from './support/mounted.ts';

describe.runIf(canMount() && isThere('mkfs.ext4', 'the ext4 oracle'))('compared with ext4', () => {
  const { call, mount, python } = useDisk();
  const seeds = scaled(64);
  let template: string;
  let expected: { results: [string, unknown][]; tree: object }[];

  beforeAll(async () => {
    const folder = temporaryFolder('ext4');
    template = await python(folder, 'import ext4; result = ext4.create_template(os.getcwd())');
    expected = await python(
      folder,
      `import ext4
result = []
for seed in range(${seeds}):
  with ext4.mounted('${template}', 'real') as root: result.append(trace(f'{root}/0', seed, 300))`,
    );
  });

  it('generates every operation and the common errors', () => {
    const results = expected.flatMap((one) => one.results);
    const succeeded = results.filter(([, result]) => typeof result !== 'string');
    expect(new Set(succeeded.map(([name]) => name)).size).toBe(27);
    expect(results.map(([, result]) => result)).toEqual(
      expect.arrayContaining('ENOENT EEXIST ENOTEMPTY EISDIR ENOTDIR ENAMETOOLONG'.split(' ')),
    );
  });

  it.each(['ext4', 'posix'] as const)('%s: gives the same results and errors', async (model) => {
    const path = await mount(model);
    const forEachSeed = (expression: string) =>
      python(path, `result = [${expression} for seed in range(${seeds})]`);
    const actual = await forEachSeed('trace(str(seed), seed, 300)');
    for (const [seed, one] of expected.entries()) expect(actual[seed], `seed ${seed}`).toEqual(one);
    expect(await call('cutPower', [path], 'torn')).toMatchObject({ lostBytes: 0 });
    expect(await forEachSeed('digest(str(seed))')).toEqual(expected.map(({ tree }) => tree));
  });

  it('keeps and loses the same data as ext4 in a power loss', async () => {
    const paths: string[] = [];
    while (paths.length < scaled(120)) paths.push(await mount());
    const forEachVolume = (expression: string) =>
      python(
        '/',
        `import ext4; result = [${expression} for seed, root in enumerate(${JSON.stringify(paths)})]`,
      );
    await forEachVolume('ext4.run_past_sync(root, seed)');
    await call('cutPower', paths, 'lost');
    const cases = await forEachVolume(`ext4.compare('${template}', root, seed)`);
    expect(cases.flatMap(({ wronglyLost }) => wronglyLost)).toEqual([]);
    expect(cases.flatMap(({ wronglyKept }) => wronglyKept)).toEqual([]);
    // A case is informative if ext4 kept some data, and both file systems lost other data.
    const informative = cases.filter((one) => one.hasDurableData && one.hasLostData);
    expect(informative.length).toBeGreaterThanOrEqual(paths.length / 5);
  });
});
