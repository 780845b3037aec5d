// Simulates a system of ./cases.

import { copyProject, type Run, runIn } from './run-project.ts';

export function simulate(flags: string, folder = copyProject('cases')): Promise<Run> {
  return runIn(folder, `${flags} --runtime sim`);
}
