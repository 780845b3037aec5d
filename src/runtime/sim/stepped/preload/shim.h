// Declarations that all parts of the preloaded library share. Include this file first. The constants
// of the protocols with the simulator are defined on the compiler's command line: see library.ts.

#pragma once

#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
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

/* A replacement has the parameters of the original function, even if it needs none. */
#define UNUSED __attribute__((unused))

/* The server may have symbols with the same names. */
#pragma GCC visibility push(hidden)

/* A mapped file, shared by the simulator and all processes of the server. */
extern volatile struct shared_state { int64_t wall_us; uint64_t entropy; } *shared;
/* Negative: the monotonic clock is the host's. */
extern volatile int64_t monotonic_ns;

/* The simulator's number for a socket option, or -1 if the option is not simulated. */
int simulated_option(int level, int name);

#pragma GCC visibility pop
