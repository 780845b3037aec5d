// The part of the preloaded library that every stepped server gets. libfaketime is not enough: it
// leaves entropy, the network and the lifetime of the process alone.

#include "shim.h"

volatile struct shared_state *shared;
volatile int64_t monotonic_ns = -1;
static pid_t parent;

static void before_fork(void) { parent = syscall(SYS_getpid); }

/* The signal comes when the parent thread ends, and also ends a stopped process. */
static void die_with_parent(void) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (parent != 0 && getppid() != parent) _exit(1);
}

__attribute__((constructor(101))) static void start_shim(void) {
  const char *harness = getenv("ORDEAL_PARENT"), *path = getenv("ORDEAL_SHARED");
  parent = harness ? atoi(harness) : 0;
  unsetenv("ORDEAL_PARENT");
  die_with_parent();
  pthread_atfork(before_fork, NULL, die_with_parent);
  int fd = path ? open(path, O_RDWR) : -1;
  void *mapped = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  if (mapped == MAP_FAILED) {
    perror("ordeal: cannot map the virtual clock");
    _exit(1);
  }
  close(fd);
  shared = mapped;
}

int clock_gettime(clockid_t clock, struct timespec *now) {
  int64_t ns = -1;
  if (clock == CLOCK_MONOTONIC) ns = monotonic_ns;
  if (shared && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)) {
    ns = shared->wall_us * 1000;
  }
  if (ns < 0) return syscall(SYS_clock_gettime, clock, now);
  now->tv_sec = ns / 1000000000;
  now->tv_nsec = ns % 1000000000;
  return 0;
}

int gettimeofday(struct timeval *now, void *zone) {
  struct timespec exact;
  clock_gettime(CLOCK_REALTIME, &exact);
  /* glibc declares the argument as non-null, but programs do pass null. */
  struct timeval *volatile result = now;
  if (result) TIMESPEC_TO_TIMEVAL(result, &exact);
  if (zone) memset(zone, 0, sizeof(struct timezone));
  return 0;
}

time_t time(time_t *result) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  if (result) *result = now.tv_sec;
  return now.tv_sec;
}

/* SplitMix64. */
ssize_t getrandom(void *bytes, size_t length, unsigned flags) {
  if (!shared) return syscall(SYS_getrandom, bytes, length, flags);
  for (size_t at = 0; at < length; at += 8) {
    uint64_t z = __sync_add_and_fetch(&shared->entropy, 0x9e3779b97f4a7c15);
    z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9;
    z = (z ^ (z >> 27)) * 0x94d049bb133111eb;
    z ^= z >> 31;
    memcpy((char *)bytes + at, &z, length - at < 8 ? length - at : 8);
  }
  return length;
}

int getentropy(void *bytes, size_t length) { return getrandom(bytes, length, 0) < 0 ? -1 : 0; }

/* OpenSSL's own generator mixes in the process ID. */
int RAND_bytes(unsigned char *bytes, int length) { return getrandom(bytes, length, 0) >= 0; }

static ssize_t read_entropy(UNUSED void *cookie, char *bytes, size_t length) {
  return getrandom(bytes, length, 0);
}

FILE *fopen64(const char *path, const char *mode) {
  if (strcmp(path, "/dev/urandom") != 0) return REAL(fopen64)(path, mode);
  return fopencookie(NULL, "r", (cookie_io_functions_t){.read = read_entropy});
}

FILE *fopen(const char *path, const char *mode) { return fopen64(path, mode); }

/* The server never reaches the real network. */
int socket(int domain, int type, int protocol) {
  if (domain == AF_UNIX) return syscall(SYS_socket, domain, type, protocol);
  errno = EAFNOSUPPORT;
  return -1;
}

int simulated_option(int level, int name) {
  if (level == SOL_SOCKET && name == SO_KEEPALIVE) return OPTION_KEEPALIVE;
  if (level != IPPROTO_TCP) return -1;
  switch (name) {
  case TCP_KEEPIDLE: return OPTION_IDLE;
  case TCP_KEEPINTVL: return OPTION_INTERVAL;
  case TCP_KEEPCNT: return OPTION_PROBES;
  case TCP_USER_TIMEOUT: return OPTION_TIMEOUT;
  default: return -1;
  }
}

/* A kill keeps the page cache, so a real sync would only cost time. */
int fsync(UNUSED int fd) { return 0; }
int fdatasync(UNUSED int fd) { return 0; }
