// Exits while a hash is running, inside a loop that catches every exception.

import bcrypt from 'bcrypt';

setTimeout(() => {
  void bcrypt.hash('a', bcrypt.genSaltSync(4));
  for (;;) {
    try {
      process.exit(3);
    } catch {
      // Retry.
    }
  }
});
