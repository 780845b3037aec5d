#!/usr/bin/env node
// Starts `ordeal` in a checkout. npm exports the `package` setting of ../.npmrc to child processes,
// where it would change what npx does in a system under test or in `bisect --run`.

delete process.env.npm_config_package;
await import('./ordeal.mjs');
