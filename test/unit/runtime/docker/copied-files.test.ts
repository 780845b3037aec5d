import { once } from 'node:events';
import {
  chmodSync,
  mkdirSync,
  realpathSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { extract } from 'tar-stream';
import { describe, expect, it } from 'vitest';
import { Resources } from '../../../../src/runtime/docker/engine/resources.ts';
import { packTar } from '../../../../src/runtime/docker/engine/tar.ts';
import { copyRoots, listCopiedFiles } from '../../../../src/runtime/docker/storage/copied-files.ts';
import { withOwners } from '../../../../src/runtime/docker/storage/copy-owners.ts';
import { copyProject } from '../../../../src/runtime/docker/storage/project-copy.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { startFakeEngine } from './support/fake-engine.ts';

function project(...files: string[]): string {
  const folder = realpathSync(temporaryFolder('project'));
  for (const file of files) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), file);
  }
  return folder;
}

const list = (root: string, ...inner: string[]) => listCopiedFiles([root], [root, ...inner]);

describe('the roots of a copy', () => {
  it('are the outermost paths', () => {
    const sources = ['/p/data/a', '/p/data', '/p/data-2', '/p/data'];
    expect(copyRoots(sources)).toEqual(['/p/data', '/p/data-2']);
  });
});

describe('the files of a copy', () => {
  it('keep their modes, owners and times', () => {
    const folder = project('run.sh');
    chmodSync(join(folder, 'run.sh'), 0o750);
    const { uid, gid, mtime } = statSync(join(folder, 'run.sh'));
    expect(list(folder)).toMatchObject([
      { kind: 'directory', path: '0' },
      { kind: 'file', path: '0/run.sh', mode: 0o750, attributes: { uid, gid, mtime } },
    ]);
  });

  it('leave out stored runs, and include folders for sources that do not exist', () => {
    const folder = project('runs/latest', 'a');
    const paths = list(folder, join(folder, 'x/y')).map(({ path }) => path);
    expect(paths).toEqual(['0', '0/a', '0/x', '0/x/y']);
  });

  it('hold a link out of the project as a link', () => {
    const [folder, outside] = [project(), project('private')];
    symlinkSync(outside, join(folder, 'out'));
    expect(list(folder).slice(1)).toMatchObject([{ kind: 'link', path: '0/out', target: outside }]);
  });

  it.each(['out', 'out/private', 'out/missing', 'dangling', 'dangling/below'])(
    'are refused where the source %s leads through a link',
    (source) => {
      const [folder, outside] = [project(), project('private')];
      symlinkSync(outside, join(folder, 'out'));
      symlinkSync(join(outside, 'missing'), join(folder, 'dangling'));
      expect(() => list(join(folder, source))).toThrow('leads through a symbolic link');
      expect(() => list(folder, join(folder, source))).toThrow('leads through a symbolic link');
    },
  );

  it('are refused where there are too many', () => {
    const folder = project('a', 'b', 'c');
    expect(() => listCopiedFiles([folder], [folder], { bytes: 100, files: 3 })).toThrow(
      'the limit of 3 files is exceeded',
    );
  });
});

describe('the owners in a copy', () => {
  const attributes = { uid: 501, gid: 20, mtime: new Date(0) };
  const entries = [
    { kind: 'directory', path: '0', mode: 0o755, attributes },
    { kind: 'text', path: '0/my.cnf', mode: 0o644, content: '', attributes },
  ];
  const ownersFor = (sharing) =>
    withOwners(entries, sharing).map(({ mode, attributes: { uid, gid } }) => [mode, uid, gid]);

  it.each([
    [{ kind: 'direct' }, 0o755, 501, 20],
    [{ kind: 'rootless' }, 0o755, 0, 0],
    [{ kind: 'virtual', userOf: () => ({ uid: 1000, gid: 100 }) }, 0o777, 1000, 100],
    [{ kind: 'virtual', userOf: () => ({ uid: 0, gid: 0 }) }, 0o777, 0, 0],
  ])('are those of a bind mount: %o', (sharing, folderMode, uid, gid) => {
    expect(ownersFor(sharing)).toEqual([
      [folderMode, uid, gid],
      [0o644, uid, gid],
    ]);
  });
});

describe('copying', () => {
  async function copy(mounts, apiVersion = '1.41') {
    const fake = await startFakeEngine(({ method, path }) => {
      if (path === '/containers/create') return [201, { Id: 'staging' }];
      if (method === 'PUT' || path === '/info') return [200, {}];
      return path === '/volumes/run.copy' ? [200, { Mountpoint: '/volumes/run.copy' }] : undefined;
    });
    const engine = { ...(await fake.open()), apiVersion };
    const parts = { engine, resources: new Resources(engine), name: 'run.copy', labels: {} };
    const outcome = await copyProject(parts, [
      { user: '0', sources: [], container: { mounts } },
    ]).catch((error) => error);
    fake.close();
    return { outcome, requests: fake.requests };
  }

  it('gives the files to a named user on Docker Desktop', async () => {
    const content = 'node:x:1000:100::/:';
    const passwd = await text(packTar([{ kind: 'text', path: 'passwd', mode: 0o644, content }]));
    const archive = extract();
    const entry = once(archive, 'entry');
    const fake = await startFakeEngine(({ method, path, body }) => {
      if (path === '/version') return undefined;
      if (path === '/containers/create') return [201, { Id: 'one' }];
      if (method === 'PUT') archive.end(Buffer.from(body, 'latin1'));
      return [200, path.endsWith('/archive') ? passwd : { OperatingSystem: 'Docker Desktop' }];
    });
    const engine = await fake.open();
    const images = { of: async () => ({ id: 'image', user: 'node' }) };
    const mounts = [{ target: '/a', copyOf: join(project('a'), 'a') }];
    await copyProject({ engine, images, resources: new Resources(engine), name: 'copy' }, [
      { sources: [], container: { mounts } },
    ]).finally(fake.close);
    expect((await entry)[0]).toMatchObject({ uid: 1000, gid: 100 });
  });

  it('refuses 50 GB before the engine is asked for anything', async () => {
    const folder = project('data/huge.img');
    truncateSync(join(folder, 'data/huge.img'), 50e9);
    const { outcome, requests } = await copy([{ target: '/data', copyOf: join(folder, 'data') }]);
    expect(outcome).toMatchObject({
      message: `the bind mount ${folder}/data is too large to copy: the limit of 2 GiB is exceeded at ${folder}/data/huge.img`,
      hint: expect.stringContaining('add :ro'),
    });
    expect(requests).toEqual(['GET /version']);
  });

  it.each([
    ['1.41', { Type: 'bind', Source: '/volumes/run.copy/0/a' }],
    ['1.45', { Type: 'volume', Source: 'run.copy', VolumeOptions: { Subpath: '0/a' } }],
  ])('serves a part of the copy with API %s', async (apiVersion, expected) => {
    const folder = project('data/a', 'other');
    const inner = { target: '/a', copyOf: join(folder, 'data/a'), isReadOnly: true };
    const other = { target: '/other', path: join(folder, 'other') };
    const mounts = [{ target: '/data', copyOf: join(folder, 'data') }, inner, other];
    const { outcome } = await copy(mounts, apiVersion);
    expect(outcome.mountOf(inner)).toMatchObject({ ...expected, Target: '/a', ReadOnly: true });
    // This engine cannot show that it sees the folder.
    expect(outcome.mountOf(other)).toMatchObject({ Target: '/other', ReadOnly: true });
  });
});
