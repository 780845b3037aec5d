// Exits while a hash is running, inside a loop that catches every exception.

import bcrypt from 'bcrypt';

setTimeout(() => {
  // The hash outlasts the loop, so later interruptions find an idle thread.
  void bcrypt.hash('a', bcrypt.genSaltSync(16));
  for (;;) {
    try {
      process.exit(3);
    } catch {
      // Retry.
    }
  }
});
