// An in-memory set. If the host file `phantom` holds a number, every read returns that number too.
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';

const file = new URL('./phantom', import.meta.url);
const phantoms = existsSync(file) ? [Number(readFileSync(file, 'utf8'))].filter(Boolean) : [];
const sets = {};
const flags = new Set();

function answer(action, key, element) {
  sets[key] ??= [];
  if (action === 'add') return sets[key].push(Number(element));
  if (action === 'read') return [...sets[key], ...phantoms];
  if (action === 'time') return Date.now();
  if (action === 'raise') flags.add(key);
  if (action === 'lower') flags.delete(key);
  return [...flags];
}

createServer(({ url }, response) => {
  if (url === '/metrics') response.end(`flags ${flags.size}\n`);
  else response.end(JSON.stringify(answer(...url.slice(1).split('/'))));
}).listen(8080);
