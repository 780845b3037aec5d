// The Docker and `mount` of Debian unstable, from a network that reaches only the engine's API.
// `doctor` builds the base image that the next test uses.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeWithBox } from './support/box.ts';
import { currentDocker, expectExit, IN_JOB, OVER_TCP, RAFT } from './support/current-docker.ts';

/** Starts only with the right file, which it cannot change. */
const READER = `
  assert.equal(fs.readFileSync('/conf/version', 'utf8'), 'new\\n');
  assert.throws(() => fs.writeFileSync('/conf/version', ''), /EROFS/);
  http.createServer((_, response) => response.end()).listen(8080);`;

describeWithBox('on the current Docker', () => {
  const { machine, overTls, folder, imagesIn } = currentDocker();

  it('doctor tries the tunnel and the mount, over SSH', async () => {
    const env = { DOCKER_HOST: 'ssh://builder' };
    const finished = await machine.ordeal(['doctor'], { prefix: IN_JOB, env });
    expectExit(finished, 0, /^ok +connections to nodes: through a tunnel/m);
    expect(finished.stdout).toMatch(/^ok +storage faults in containers/m);
  });

  it('a service gets this machine’s files over TCP, and the debug log has no secret', async () => {
    const cwd = await folder('mounts');
    mkdirSync(join(cwd, 'conf'));
    writeFileSync(join(cwd, 'conf/version'), 'old\n');
    const web = {
      image: (await imagesIn('ordeal-base'))[0],
      command: ['node', '-e', READER, 'hunter2'],
      environment: { PASSWORD: 'hunter2' },
      expose: [8080],
      volumes: ['./conf:/conf:ro'],
    };
    writeFileSync(join(cwd, 'compose.yaml'), JSON.stringify({ services: { web } }));
    const script = 'mount -t tmpfs none conf && echo new >conf/version && exec "$@"';
    const prefix = [...IN_JOB, 'unshare', '--mount', 'sh', '-c', script, 'sh'];
    const plan = JSON.stringify([
      { id: 'f1', kind: 'kill', at: 100, until: 300, targets: { select: 'all' } },
    ]);
    const words = ['run', './compose.yaml', '--time-limit', '1s', '--plan', plan];
    const env = { ...OVER_TCP.env, DEBUG: 'ordeal:*' };
    const finished = await machine.ordeal(words, { cwd, prefix, env });
    expectExit(finished, 0, /ordeal:engine #\d+ POST \/containers\/create ordeal-/);
    expect(finished.stderr).toMatch(/ordeal:sandbox the sandbox of web: iptables/);
    expect(finished.all).not.toContain('hunter2');
  });

  it('an engine that refuses the user gives its reason', async () => {
    const refusals = [
      [overTls('expired'), /expired\/cert.pem expired at 2021-01-01.*renew the certificate/s],
      [overTls('client', 2377), /certificate has expired.*renew the certificate/s],
      [overTls('missing'), /missing\/cert.pem does not exist/],
      [overTls('client', 2375), /this port does not use TLS/],
      [{ env: { DOCKER_HOST: 'ssh://nobody@builder' } }, /ssh failed: .*Permission denied/],
      [{ env: { DOCKER_HOST: 'ssh://builder/no/such.sock' } }, /ssh failed: .*no\/such.sock/],
    ];
    await Promise.all(
      refusals.map(async ([options, reason]) =>
        expectExit(await machine.ordeal(RAFT, options), 255, reason),
      ),
    );
  });
});
