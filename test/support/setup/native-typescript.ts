// Lets Node.js itself import TypeScript in the test workers; vitest.config.ts explains why.

import './register-hooks.ts';
