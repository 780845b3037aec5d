// Accepts every charge, and does not reveal whether it has merged two of them.

import { createServer } from 'node:http';

createServer((_, response) => response.end('{}')).listen(4000);
