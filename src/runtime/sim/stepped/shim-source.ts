// The C library that is preloaded into every stepped server. libfaketime is not enough: it leaves
// entropy, the network and the lifetime of the process alone. The source is a string so that it
// is part of every bundle.

/** A driver may append code, which can use `REAL`, `shared` and `monotonic_ns`. */
export const SHIM_SOURCE: string = `
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#define REAL(name) ((__typeof__(&name))dlsym(RTLD_NEXT, #name))

/* A mapped file, shared by the simulator and all processes of the server. */
static volatile struct { int64_t wall_us; uint64_t entropy; } *shared;
/* Negative: the monotonic clock is the host's. */
static volatile int64_t monotonic_ns = -1;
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
  if (now) TIMESPEC_TO_TIMEVAL(now, &exact);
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

static ssize_t read_entropy(void *cookie, char *bytes, size_t length) {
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

/* A kill keeps the page cache, so a real sync would only cost time. */
int fsync(int fd) { return 0; }
int fdatasync(int fd) { return 0; }
`;
