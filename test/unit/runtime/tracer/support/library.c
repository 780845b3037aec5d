// A shared library of server.c.

long library_sum(long count) { return count == 0 ? 0 : count + library_sum(count - 1); }
