// Apart from the setup file, which runs again for every test file: this runs once per worker.

import { register } from 'node:module';

register('./typescript-hooks.mjs', import.meta.url);
