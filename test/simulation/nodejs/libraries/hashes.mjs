// Prints concurrent hashes as they complete, with their times. Exits while more are running.

import rustArgon2 from '@node-rs/argon2';
import rustBcrypt from '@node-rs/bcrypt';
import argon2 from 'argon2';
import bcrypt from 'bcrypt';

const start = () => [
  bcrypt.hash('slow', 9),
  ...Array.from({ length: 8 }, () => bcrypt.hash('fast', 4)),
  argon2.hash('a', { memoryCost: 1024 }),
  rustArgon2.hash('a', { memoryCost: 1024 }),
  rustBcrypt.genSalt(4).then((salt) => bcrypt.hash('a', salt.replace(/\$\d\d\$/, '$$04$$'))),
  rustBcrypt.hash('a', 4),
];
const startMs = performance.now();
await Promise.all(
  start().map((job, index) =>
    job.then((hash) => console.log(index, performance.now() - startMs, hash)),
  ),
);
start();
bcrypt.hash('a', bcrypt.genSaltSync(8), () => console.log('a callback after the exit'));
void argon2.hash('a', { salt: Buffer.alloc(16), memoryCost: 8192 });
try {
  process.exit(3);
} finally {
  console.log('a line after the exit');
}
