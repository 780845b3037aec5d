// `PointGate.file` in both real runtimes.

import { expect, it } from 'vitest';
import type {
  FileDecision,
  FileOperation,
  PointControl,
} from '../../src/runtime/abilities/points.ts';
import { describeBaseImage } from '../../src/runtime/docker/images/base-image.ts';
import { createDockerRuntime } from '../../src/runtime/docker/runtime.ts';
import { createProcessRuntime } from '../../src/runtime/process/runtime.ts';
import { launchSpec } from '../support/launches.ts';
import { newRunId } from './support/cluster.ts';
import { describeWithEngine, engine } from './support/engine.ts';

/** Reports what it finds and what fails as the names of new directories. */
const SERVER = `
  process.chdir(process.argv[1]);
  const log = fs.openSync('log', 'as');
  const found = fs.readFileSync('log', 'utf8');
  try { fs.writeSync(log, 'x'); } catch (error) { fs.mkdirSync(error.code); }
  fs.renameSync('log', 'found-' + found);`;

const node = ({ data }) => ({
  ports: {},
  processes: [
    {
      name: 'server',
      sources: [
        { kind: 'image', name: describeBaseImage(engine()).tag, program: 'node' },
        { kind: 'command', path: process.execPath },
      ],
      args: ['-e', SERVER, data('d')],
      env: {},
      files: { [`${data('d')}/setup`]: 'written by Ordeal' },
      stop: { signal: 'SIGKILL', graceMs: 0 },
    },
  ],
});

/** Each operation that is expected, and what happens before it. */
const SCRIPT = [
  ['create log', 'pass'],
  ['write log', 'pass'],
  ['sync log', 'kill'],
  ['write log', 'pass'],
  ['sync log', 'pass'],
  ['rename found-x', 'kill'],
  ['write log', 'pass'],
  ['sync log', 'fail'],
  ['mkdir EIO', 'lost'],
  ['write log', 'pass'],
  ['sync log', 'pass'],
  ['rename found-xx', 'end'],
] as const;

describeWithEngine('the file gate', () => {
  it.each([
    ['process', () => createProcessRuntime()],
    ['docker', () => createDockerRuntime({ engine: engine() })],
  ])('stops, fails and passes operations on %s', async (_name, runtime) => {
    const seen: string[] = [];
    let control: PointControl;
    const file = ({ name, path, target = path }: FileOperation): FileDecision => {
      const [, action = 'end'] = SCRIPT[seen.length] ?? [];
      seen.push(`${name} ${target.split('/').at(-1)}`);
      if (action === 'pass' || action === 'fail') return action;
      if (action === 'end') return 'stop';
      const power = action === 'lost' ? action : undefined;
      void control.kill('n1', power).then(() => control.restart('n1'));
      return 'stop';
    };
    const attach = (given: PointControl): void => {
      control = given;
    };
    const spec = {
      ...launchSpec(newRunId()),
      ...{ nodes: ['n1'], spares: [], versions: undefined, needs: ['file-faults', 'power-loss'] },
      implementation: { kind: 'server', node },
      gate: { attach, absorbs: () => false, file },
    };
    const cluster = await runtime().start(spec, new AbortController().signal);
    try {
      await expect.poll(() => seen, { timeout: 40_000 }).toEqual(SCRIPT.map(([step]) => step));
    } finally {
      expect(await cluster.stop()).toEqual([]);
    }
  });
});
