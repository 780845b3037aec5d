// Cluster DNS and storage for kubernetes.sh, which runs this in its box.
// Usage: node main.ts ADDRESS DATA

import { join } from 'node:path';
import { Api } from './api.ts';
import { serveDns } from './dns.ts';
import { provideStorage } from './storage.ts';

const [address, data] = process.argv.slice(2);
if (address === undefined || data === undefined) throw new Error('expected ADDRESS and DATA');
const api = new Api(address, data);
serveDns(api, address);
await provideStorage(api, join(data, 'volumes'));
