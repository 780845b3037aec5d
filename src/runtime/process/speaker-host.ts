// Runs a program that speaks Maelstrom's protocol as a local process.

import { existsSync } from 'node:fs';
import { InputError, UsageError } from '../../base/errors.ts';
import { readHead } from '../../base/input/read-file.ts';
import type { NodeId } from '../../node/types.ts';
import { findCommand } from '../host/host-tools.ts';
import type { SpeakerImplementation } from '../implementation.ts';
import { SpeakerProtocol } from '../stdio/speaker-protocol.ts';
import type { HostParts, NodeHost } from './node-host.ts';

export class SpeakerHost extends SpeakerProtocol implements NodeHost {
  readonly needsStartHold = true;
  readonly #implementation: SpeakerImplementation;
  readonly #parts: HostParts;
  readonly #program: string;

  constructor(implementation: SpeakerImplementation, parts: HostParts) {
    super(implementation, parts.spec, parts.random);
    this.#implementation = implementation;
    this.#parts = parts;
    this.#program = findSpeaker(implementation);
  }

  async prepare(): Promise<void> {
    const { router } = this.#parts;
    for (const [name, answer] of this.services) {
      router.attach(name, (line) => {
        const reply = answer(line);
        router.route(reply.line, reply, { latencyMs: this.latencyMs(reply) });
        return null;
      });
    }
  }

  commandOf(): readonly string[] {
    return [this.#program, ...this.#implementation.argsOf(this.#parts.spec.options)];
  }

  unsettle(): void {
    // It says nothing of itself.
  }

  async settle(node: NodeId, began: 'life' | 'resumed'): Promise<void> {
    if (began === 'resumed') return;
    await this.greet(node, (body, timeoutMs) => this.#parts.ask(node, body, timeoutMs));
  }
}

/** Throws an error that says what to do where the program cannot be started. */
export function findSpeaker({ program }: SpeakerImplementation): string {
  if (program === null) {
    const hint =
      'specify one: ordeal run maelstrom --binary ./node, or ordeal maelstrom test --bin';
    throw new UsageError({ message: 'no Maelstrom program was specified', hint });
  }
  const found = findCommand(program);
  if (found !== null) {
    if (!isNameless(found)) return found;
    const hint = 'start the file with a line such as #!/usr/bin/env node or #!/usr/bin/env python3';
    throw new InputError({ message: `${program} has no shebang line`, hint });
  }
  const isThere = program.includes('/') && existsSync(program);
  throw new InputError({
    message: isThere ? `${program} cannot be started` : `the program ${program} was not found`,
    hint: isThere ? `make it executable: chmod +x ${program}` : 'check the path',
  });
}

/** Whether it is a script without a first line for the kernel: a shell would try to run it. */
function isNameless(path: string): boolean {
  const start = readHead(path, 2).toString('latin1');
  return /^[\x20-\x7e\s]{2}$/.test(start) && start !== '#!';
}
