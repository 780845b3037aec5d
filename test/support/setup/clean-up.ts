// Removes the temporary folders of each test file. It wraps the whole file, so that they go last,
// and also when a hook fails: after a failed hook, vitest skips the other `afterAll` hooks.

import { aroundAll } from 'vitest';
import { removeTemporaryFolders } from '../temporary-folder.ts';

aroundAll(async (runFile) => {
  try {
    await runFile();
  } finally {
    removeTemporaryFolders();
  }
});
