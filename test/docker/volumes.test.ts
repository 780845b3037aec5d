// The volumes of a server: those that Ordeal adds, and those that its image declares.

import { expect, it, onTestFinished } from 'vitest';
import { DockerCluster } from '../../src/runtime/docker/cluster.ts';
import { withThrowaway } from '../../src/runtime/docker/containers/throwaway.ts';
import { imageChanges } from '../../src/runtime/docker/engine/labels.ts';
import { packTar } from '../../src/runtime/docker/engine/tar.ts';
import { commitImage } from '../../src/runtime/docker/images/commit-image.ts';
import { ensureNodeImage } from '../../src/runtime/docker/images/node-image.ts';
import { ServerImages } from '../../src/runtime/docker/images/server-image.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { newRunId } from './support/cluster.ts';
import { buildPayload, describeWithEngine, engine } from './support/engine.ts';
import { specFor } from './support/spec.ts';

/** Starts one node, whose container is replaced at each restart. */
async function start(changes, settings = {}, sidecars = [], dataDirectories = []) {
  const runId = newRunId();
  const name = `ordeal-test-volumes:${runId}`;
  const base = await ensureNodeImage(engine(), await buildPayload('parrot'), () => undefined);
  await withThrowaway(engine(), name, { Image: base.id }, async (container) => {
    const content = 'app2:x:1:1::/:\napp:x:1234:1234::/:\n';
    await container.putArchive(
      packTar([
        { kind: 'text', path: 'etc/passwd', mode: 0o644, content },
        { kind: 'directory', path: 'prepared', mode: 0o700, owner: 1234 },
      ]),
      { path: '/' },
    );
    await commitImage(container, name, [...imageChanges(), ...changes]);
  });
  onTestFinished(() => engine().docker.getImage(name).remove());
  const node = ({ data, life }) => ({
    processes: [{}, ...sidecars].map((own) => ({
      name: 'service',
      sources: [{ kind: 'image', name }],
      args: ['node', '-e', 'setInterval(() => {}, 1e6)'],
      env: { DATA: data('state'), PREPARED: data('/prepared'), LIFE: String(life) },
      files: {},
      stop: { signal: 'SIGTERM', graceMs: 1_000 },
      container: { capAdd: [], capDrop: [], ulimits: [], tmpfs: {}, mounts: [], ...settings },
      ...own,
    })),
    ports: {},
    dataDirectories,
  });
  const cluster = new DockerCluster(engine(), base, new ServerImages(engine(), () => undefined), {
    ...specFor(['a'], temporaryFolder('run'), runId),
    implementation: { kind: 'server', node },
  });
  onTestFinished(() => cluster.stop());
  await cluster.start();
  return {
    restart: () => cluster.processes.kill('a').then(() => cluster.processes.restart('a')),
    evaluate: (code) =>
      cluster.servers.execute('a', ['node', '-p', code], AbortSignal.timeout(60_000)),
  };
}

describeWithEngine("a server's volumes", () => {
  it.each(['app', '1234'])(
    'belong to the user %s, not to a sidecar, and keep their modes',
    async (user) => {
      const { evaluate, restart } = await start([`USER ${user}`], {}, [
        { name: 'side', user: 'app2' },
      ]);
      if (user === 'app')
        expect(await evaluate('fs.statSync("/prepared").mode.toString(8)')).toBe('40700\n');
      await evaluate('fs.chmodSync(process.env.DATA, 0o700)');
      await restart();
      expect(await evaluate('fs.statSync(process.env.DATA).mode.toString(8)')).toBe('40700\n');
    },
  );

  it("include a data directory that is relative to the image's working directory", async () => {
    const { evaluate, restart } = await start(['WORKDIR /work'], {}, [], ['./a.etcd']);
    const files = "['/work/a.etcd/db', '/work/other']";
    await evaluate(`${files}.map((path) => fs.writeFileSync(path, ''))`);
    await restart();
    expect(await evaluate(`${files}.filter(fs.existsSync).join()`)).toBe('/work/a.etcd/db\n');
  });

  it('of the image give way to a tmpfs or a mount at the same path', async () => {
    const { evaluate, restart } = await start(['VOLUME /scratch /kept/'], {
      tmpfs: { '/scratch': '' },
      mounts: [{ target: '/kept', volume: 'kept' }],
    });
    const files = "['/scratch/a', '/kept/a']";
    await evaluate(`${files}.map((path) => fs.writeFileSync(path, ''))`);
    await restart();
    expect(await evaluate(`${files}.filter(fs.existsSync).join()`)).toBe('/kept/a\n');
  });
});
