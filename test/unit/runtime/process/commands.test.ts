import { describe, expect, it } from 'vitest';
import { Deployment } from '../../../../src/runtime/deployment/deployment.ts';
import type {
  ServerNode,
  ServerPlace,
  ServerProcess,
} from '../../../../src/runtime/implementation.ts';
import {
  checkCommands,
  findProgram,
  sharedFolder,
} from '../../../../src/runtime/process/commands.ts';

const server: ServerProcess = {
  name: 'main',
  sources: [{ kind: 'command', path: process.execPath }],
  args: [],
  env: {},
  files: {},
  stop: { signal: 'SIGTERM', graceMs: 1 },
};
const node = (changes: Partial<ServerProcess>): ServerNode => ({
  processes: [{ ...server, ...changes }],
  ports: { client: 1 },
});
const check = (
  describeProcess: (place: ServerPlace) => Partial<ServerProcess>,
  nodes = ['n1', 'n2'],
) =>
  checkCommands(
    new Deployment(
      { kind: 'server', node: (place) => node(describeProcess(place)), nodes, options: {} },
      'process',
    ),
  );

describe('a folder for data', () => {
  it.each([
    [['--data-dir', '/var/lib/x']],
    [['--data-dir=/var/lib/x']],
    [['-D', '/var/lib/x']],
    [['--dbpath', '/var/lib/x']],
    [['--name', 'a', '--dir', '/var/lib/x']],
    [['-Epath.data=/var/lib/x']],
  ])('is shared where two nodes are started with %j', (args) => {
    expect(sharedFolder(node({ args }), node({ args }))).toBe('/var/lib/x');
  });

  it.each([
    [['--config', '/etc/x.conf']],
    [['--cert-file=/etc/x.pem', '--basedir', '/usr']],
    [['--data-dir', 'relative']],
  ])('is not what is named by %j', (args) => {
    expect(sharedFolder(node({ args }), node({ args }))).toBeNull();
  });

  it.each([[['n1']], [['n1', 'n2']]])('must come from data(), with the nodes %j', async (nodes) => {
    expect(await check(({ data }) => ({ args: ['--data-dir', data('x')] }), nodes)).toHaveLength(1);
    await expect(check(() => ({ args: ['--data-dir', '/x'] }), nodes)).rejects.toThrow(
      'all nodes would keep their data in /x',
    );
  });
});

describe('files', () => {
  it('are written below the folders of a node, and nowhere else on this machine', async () => {
    expect(await check(({ data }) => ({ files: { [`${data('conf')}/x.conf`]: '' } }))).toHaveLength(
      1,
    );
    const outside = check(({ id }) => ({ files: id === 'n2' ? { '/etc/x.conf': '' } : {} }));
    await expect(outside).rejects.toThrow('write /etc/x.conf');
  });
});

describe('a program', () => {
  it('is looked up by its name, or where its path leads', () => {
    const path = (name: string) =>
      findProgram({
        ...server,
        sources: [
          { kind: 'image', name: 'x' },
          { kind: 'command', path: name },
        ],
      });
    expect(path('sh')).toMatch(/^\/.*\/sh$/);
    expect(path(process.execPath)).toBe(process.execPath);
    expect(() => path('no-such-program')).toThrow('the program no-such-program was not found');
    expect(() => path('/etc/passwd')).toThrow('the program /etc/passwd was not found');
  });

  it('is none that only an engine could run', () => {
    const image = { ...server, sources: [{ kind: 'image', name: 'x' } as const] };
    expect(() => findProgram(image)).toThrow(/requires Docker/);
  });
});
