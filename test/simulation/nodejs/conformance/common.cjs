// A CommonJS module for the checks of module loading.

exports.file = require('node:path').basename(__filename);
exports.importAwaiting = () => import('./awaiting.mjs');
