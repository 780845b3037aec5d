// The files and variables that identify the software of a deploy command.

import { join, relative } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { PodDeployment } from '../../../src/runtime/attachment.ts';
import { deployInputs } from '../../../src/software/deploy-inputs.ts';
import { projectWith } from '../../support/project-files.ts';

function inputsOf(deploy: string) {
  const names = ['test/ordeal.yaml', 'chart/Chart.yaml', 'a.yaml', 'b c.yaml', 'k8s/db.yaml'];
  const root = projectWith(Object.fromEntries(names.map((name) => [name, ''])));
  const folder = join(root, 'test');
  const { settings, paths } = deployInputs({ deploy, folder } as PodDeployment);
  return { settings, paths: paths.map((path) => relative(root, path)) };
}

describe('deployInputs', () => {
  it.each([
    ['helm install db ../chart --values=../a.yaml,../none.yaml', ['chart', 'a.yaml']],
    ['helm install db oci://example.com/db -f "../b c.yaml" >/dev/null', ['b c.yaml']],
    ['cat ../k8s/*.yaml|kubectl apply -f -', ['k8s']],
    ['kubectl apply -f $PWD/../a.yaml', ['a.yaml']],
    ['kubectl apply -f "$PWD"/../a.yaml', ['a.yaml']],
    ['kubectl apply -f../a.yaml -f ../b\\ c.yaml', ['a.yaml', 'b c.yaml']],
    [`sh -c 'helm install db ../chart -f "../b c.yaml"'`, ['chart', 'b c.yaml']],
    [`helm install db "\${ORDEAL_UNSET:-../chart}"`, ['chart']],
  ])('finds the paths of %s', (deploy, paths) => {
    expect(inputsOf(deploy).paths).toEqual(paths);
  });

  it('includes the variables that the command names', () => {
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv('CHART', '../chart');
    const { settings, paths } = inputsOf('helm install db "$CHART"');
    expect(JSON.stringify(settings)).toContain('["CHART","../chart"]');
    expect(paths).toEqual(['chart']);
  });
});
