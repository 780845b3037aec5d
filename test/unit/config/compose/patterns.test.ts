// Patterns that are common in public Compose files. The first line of each file states the aim.

import { readdirSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { chooseServices } from '../../../../src/config/compose/draft/choose-services.ts';
import { openProject } from '../../../../src/config/compose/open-project.ts';

const patterns = realpathSync(join(import.meta.dirname, 'patterns'));
const open = (name: string, without = []) =>
  openProject(join(patterns, name, 'docker-compose.yml'), { without });
const containerOf = (name: string, service = 'a') =>
  open(name).services.get(service).process.container;
const notesOf = (name: string) => open(name).notes.join('\n');

const checks = {
  'bind-config-without-ro'(name) {
    const mounts = [
      { target: '/etc/v.conf', copyOf: join(patterns, name, 'v.conf'), isReadOnly: false },
    ];
    expect([containerOf(name).mounts, containerOf(name, 'b').mounts]).toEqual([mounts, mounts]);
  },
  'bind-data-dir'(name) {
    expect(containerOf(name).mounts).toMatchObject([{ copyOf: join(patterns, name, 'state/a') }]);
    expect(readdirSync(join(patterns, name))).toEqual(['docker-compose.yml']);
  },
  'bind-engine-socket'(name) {
    expect(() => open(name)).toThrow(
      expect.objectContaining({
        message: expect.stringContaining(
          "dashboard cannot be isolated: it has the container engine's socket",
        ),
        hint: expect.stringContaining('without: [dashboard]'),
      }),
    );
    expect([...open(name, ['dashboard']).services.keys()]).toEqual(['a']);
  },
  'bind-home-dir'(name) {
    expect(containerOf(name).mounts).toEqual([
      { target: '/data', volume: expect.any(String), isReadOnly: false },
    ]);
    expect(notesOf(name)).toContain('~/state is outside of the project');
  },
  'bind-localtime-ro'(name) {
    expect(containerOf(name).mounts).toEqual([]);
    expect(notesOf(name)).toContain('/etc/localtime is not mounted');
  },
  'external-network': (name) => expect(notesOf(name)).toContain('the network shared is replaced'),
  'extra-hosts': (name) => expect(containerOf(name).extraHosts).toEqual(['peer.test:127.0.0.1']),
  init: (name) => expect(containerOf(name).hasInit).toBe(true),
  links: (name) =>
    expect(open(name).services.get('a').after).toMatchObject([{ service: 'b', until: 'started' }]),
  'misread-app-and-database': (name) =>
    expect(chooseServices(open(name))).toMatchObject({
      nodes: ['web', 'db'],
      clientServices: ['web'],
    }),
  'misread-replicas-without-database': (name) =>
    expect(chooseServices(open(name))).toMatchObject({
      nodes: ['app', 'db'],
      clientServices: ['app'],
    }),
  'network-ipam'(name) {
    expect(open(name).subnets).toBeUndefined();
    expect(notesOf(name)).toContain('the subnet of inner is ignored');
  },
  'network-mode-host': (name) => expect(() => open(name)).toThrow("it uses the host's network"),
  // Only the reading is checked here: the verdict needs an engine.
  'never-listens-again': (name) =>
    expect(open(name).services.get('kv')).toMatchObject({ replicas: 2, ports: [8080] }),
  'override-file'(name) {
    expect([...open(name).services.keys()]).toEqual(['a', 'b', 'c']);
    expect(notesOf(name)).toContain('docker-compose.override.yml is merged');
  },
  platform: (name) => expect(containerOf(name).platform).toBe('linux/amd64'),
  'read-only': (name) => expect(containerOf(name).isReadOnly).toBe(true),
  'shm-size': (name) => expect(containerOf(name).shmBytes).toBe(256 * 2 ** 20),
};

it.each(readdirSync(patterns))('%s', (name) => {
  checks[name](name);
});
