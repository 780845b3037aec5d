// Exits while a hash is running, inside a loop that catches every exception.

import bcrypt from 'bcrypt';

setTimeout(() => {
  // The hash usually outlasts the loop, so later interruptions find an idle thread.
  void bcrypt.hash('a', bcrypt.genSaltSync(15));
  for (;;) {
    try {
      process.exit(3);
    } catch {
      // Retry.
    }
  }
});
