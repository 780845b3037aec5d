// The seed worker for code coverage: it starts counting before any system is loaded.

import { threadBlockCounter } from '../base/block-counter.ts';

await threadBlockCounter();
await import('./seed-worker.ts');
