// `npm run test:rotate`: advances the rotation by one turn, once for each landing.

import { writeFileSync } from 'node:fs';
import { Command } from 'commander';
import { onDisk, root } from '../../test/support/imports.ts';
import { changedFiles, landedCommit, resolveCommit } from './git.ts';
import { advance, CURSOR_FILE, readCursor, rotatedTasks, tasksAt } from './rotation.ts';

const command: Command = new Command('npm run test:rotate --')
  .argument('[landed]', 'the commit of the previous landing (default: where your work left main)')
  .action(rotate);
command.parse();

function rotate(landed: string = landedCommit(root) ?? 'HEAD'): void {
  const base = resolveCommit(root, landed);
  if (base === null) command.error(`expected a commit, got "${landed}"`);
  // A second step would skip a turn that has not run.
  if (changedFiles(root, base)?.includes(CURSOR_FILE)) {
    console.log(
      `The rotation has already advanced since ${base}. If a later commit has landed, name it.`,
    );
    return;
  }
  const tasks = rotatedTasks();
  const cursor = { ...advance(readCursor(), tasks), base };
  writeFileSync(onDisk(CURSOR_FILE), `${JSON.stringify(cursor, null, 2)}\n`);
  const paths = tasksAt(cursor, tasks).map(({ path }) => path);
  console.log([`Commit ${CURSOR_FILE}. The next landing also runs:`, ...paths].join('\n  '));
}
