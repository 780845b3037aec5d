// PostgreSQL's part of the preloaded C library. Wherever a process would block, it reports to
// the simulator (lockstep.ts) and waits for its next turn. Clocks, timers, signals, process ids,
// entropy and client connections all come from the simulator, so PostgreSQL's own lock queues,
// deadlock detection and timeouts run unchanged in virtual time.

#include "shim.h"

#include <netdb.h>
#include <semaphore.h>
#include <stdarg.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/resource.h>
#include <sys/shm.h>
#include <sys/un.h>
#include <sys/wait.h>

#define FAIL(code) (errno = (code), -1)
#define NEVER (-1)

struct frame { int32_t kind, length; double first, second; };
struct child { pid_t real, pid; struct child *next; };

static struct sockaddr_un simulator = { .sun_family = AF_UNIX };
static int control = -1;
static int64_t now, alarm_at = NEVER;
static pid_t self = POSTMASTER_PID, last_pid = POSTMASTER_PID;
static struct child *children;
// Event descriptors replace both sockets, so that the kernel's select and epoll work on them.
static int listener = -1, client = -1, has_ended;
static struct sockaddr_in peer = { .sin_family = AF_INET };
static char *input;
static size_t input_start, input_end;

// Turns. A process whose control connection closes ends at once, as if it were killed.

static void report(int kind, double first, double second, const void *body, size_t length) {
  struct frame frame = { kind, length, first, second };
  struct iovec parts[] = { { &frame, sizeof frame }, { (void *)body, length } };
  struct msghdr message = { .msg_iov = parts, .msg_iovlen = 2 };
  if (sendmsg(control, &message, MSG_NOSIGNAL) != (ssize_t)(sizeof frame + length)) _exit(1);
}

static void take(void *into, size_t length) {
  if (length && REAL(recv)(control, into, length, MSG_WAITALL) != (ssize_t)length) _exit(1);
}

static void apply(struct frame *frame) {
  siginfo_t info;
  switch (frame->kind) {
  case FRAME_RUN:
    now = frame->first;
    monotonic_ns = (now + 1) * 1000;
    shared->wall_us = frame->second;
    break;
  case FRAME_SEED: shared->entropy = (uint64_t)frame->first << 32 | (uint64_t)frame->second; break;
  case FRAME_SIGNAL: raise(frame->first); break;
  case FRAME_REAP:
    // The child's control connection closes slightly before SIGCHLD is sent.
    for (struct child *child = children; child; child = child->next)
      if (child->pid == frame->first) waitid(P_PID, child->real, &info, WEXITED | WNOWAIT);
    break;
  case FRAME_ACCEPT:
    take(&peer.sin_addr, sizeof peer.sin_addr);
    peer.sin_port = htons(frame->first);
    eventfd_write(listener, 1);
    break;
  case FRAME_RECEIVE:
    if (!(input = realloc(input, input_end + frame->length + 1))) _exit(1);
    take(input + input_end, frame->length);
    input_end += frame->length;
    eventfd_write(client, 1);
    break;
  case FRAME_END: has_ended = 1; eventfd_write(client, 1); break;
  }
}

static void await_turn(int kind, double value) {
  sigset_t all, before;
  struct frame frame;
  sigfillset(&all);
  sigprocmask(SIG_SETMASK, &all, &before);
  report(kind, value, 0, NULL, 0);
  do { take(&frame, sizeof frame); apply(&frame); } while (frame.kind != FRAME_RUN);
  if (alarm_at != NEVER && alarm_at <= now) { alarm_at = NEVER; raise(SIGALRM); }
  // Signal handlers run here. They may wait again, or never return.
  sigprocmask(SIG_SETMASK, &before, NULL);
}

// Returns 0 after the delay, or fails with EINTR if something else happens first.
static int block(int64_t delay) {
  int64_t until = delay < 0 ? NEVER : now + (delay ? delay : 1);
  int is_alarm_first = alarm_at != NEVER && (until == NEVER || alarm_at < until);
  await_turn(FRAME_WAIT, is_alarm_first ? alarm_at : until);
  return until != NEVER && now >= until ? 0 : FAIL(EINTR);
}

static void join(void) {
  control = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (REAL(connect)(control, (struct sockaddr *)&simulator, sizeof simulator)) _exit(1);
  await_turn(FRAME_HELLO, self);
}

__attribute__((constructor)) static void start(void) {
  strncpy(simulator.sun_path, getenv(CONTROL_VARIABLE), sizeof simulator.sun_path - 1);
  join();
}

// Blocking calls.

static int64_t micros(const struct timeval *t) { return t->tv_sec * 1000000LL + t->tv_usec; }

int epoll_wait(int fd, struct epoll_event *events, int count, int ms) {
  int ready = REAL(epoll_wait)(fd, events, count, 0);
  return ready || !ms ? ready : block(ms * 1000LL);
}

int select(int count, fd_set *in, fd_set *out, fd_set *errors, struct timeval *timeout) {
  int ready = REAL(select)(count, in, out, errors, &(struct timeval){ 0 });
  return ready ? ready : block(timeout ? micros(timeout) : NEVER);
}

int nanosleep(const struct timespec *delay, UNUSED struct timespec *rest) {
  int64_t until = now + delay->tv_sec * 1000000LL + delay->tv_nsec / 1000;
  while (now < until) block(until - now);
  return 0;
}

int sem_wait(sem_t *semaphore) {
  while (sem_trywait(semaphore)) block(1000);
  return 0;
}

// Time and entropy.

int setitimer(UNUSED __itimer_which_t which, const struct itimerval *timer,
              UNUSED struct itimerval *old) {
  alarm_at = micros(&timer->it_value) ? now + micros(&timer->it_value) : NEVER;
  return 0;
}

int getrusage(UNUSED __rusage_who_t who, struct rusage *usage) {
  memset(usage, 0, sizeof *usage);
  return 0;
}

int RAND_poll(void) { return 1; }
int RAND_status(void) { return 1; }

// Processes. Only the postmaster forks.

pid_t getpid(void) { return self; }

// PostgreSQL replaces the signal for the death of its parent with one that a busy backend survives.
int prctl(int option, ...) {
  va_list list;
  long values[4];
  va_start(list, option);
  for (int i = 0; i < 4; i++) values[i] = va_arg(list, long);
  va_end(list);
  if (option == PR_SET_PDEATHSIG) values[0] = SIGKILL;
  return syscall(SYS_prctl, option, values[0], values[1], values[2], values[3]);
}

pid_t fork(void) {
  pid_t pid = ++last_pid, real = REAL(fork)();
  if (real == 0) {
    self = pid;
    alarm_at = NEVER;
    close(control);
    join();
    return 0;
  }
  struct child *child = malloc(sizeof *child);
  if (real < 0 || !child) { perror("fork"); _exit(1); }
  *child = (struct child){ real, pid, children };
  children = child;
  report(FRAME_FORKED, pid, client >= 0, NULL, 0);
  client = -1;
  return pid;
}

pid_t waitpid(UNUSED pid_t any, int *status, int options) {
  pid_t real = REAL(waitpid)(-1, status, options);
  for (struct child **link = &children, *child; (child = *link); link = &child->next) {
    if (child->real != real) continue;
    pid_t pid = child->pid;
    *link = child->next;
    free(child);
    return pid;
  }
  return real;
}

int kill(pid_t pid, int number) {
  if (abs(pid) == self) return raise(number);
  if (number) report(FRAME_KILL, abs(pid), number, NULL, 0);
  return 0;
}

// The kernel removes the shared memory segment with its last process, also after a kill.
int shmget(UNUSED key_t key, size_t size, int flags) { return REAL(shmget)(IPC_PRIVATE, size, flags); }
int shmdt(UNUSED const void *address) { return 0; }

void *shmat(int id, const void *address, int flags) {
  void *memory = REAL(shmat)(id, address, flags);
  shmctl(id, IPC_RMID, NULL);
  return memory;
}

// Connections and the log. The server has no real listening socket.

int listen(int fd, UNUSED int backlog) {
  listener = eventfd(0, EFD_NONBLOCK);
  return dup2(listener, fd) < 0 ? -1 : 0;
}

int accept(UNUSED int fd, __SOCKADDR_ARG address, socklen_t *length) {
  if (eventfd_read(listener, &(eventfd_t){ 0 })) return -1;
  memcpy(address.__sockaddr__, &peer, *length = sizeof peer);
  return client = eventfd(0, EFD_NONBLOCK);
}

int getsockname(int fd, __SOCKADDR_ARG address, socklen_t *length) {
  if (fd != client) return REAL(getsockname)(fd, address, length);
  struct sockaddr_in local = { .sin_family = AF_INET, .sin_port = htons(atoi(getenv("PGPORT"))) };
  memcpy(address.__sockaddr__, &local, *length = sizeof local);
  return 0;
}

int setsockopt(int fd, int level, int name, const void *value, socklen_t length) {
  if (fd != client) return REAL(setsockopt)(fd, level, name, value, length);
  int option = simulated_option(level, name);
  if (option >= 0) report(FRAME_OPTION, option, *(const int *)value, NULL, 0);
  return 0;
}

int getsockopt(int fd, int level, int name, void *value, socklen_t *length) {
  if (fd != client) return REAL(getsockopt)(fd, level, name, value, length);
  memset(value, 0, *length);
  return 0;
}

ssize_t recv(int fd, void *into, size_t length, int flags) {
  if (fd != client) return REAL(recv)(fd, into, length, flags);
  if (input_start == input_end) {
    if (has_ended) return 0;
    input_start = input_end = 0;
    eventfd_read(client, &(eventfd_t){ 0 });
    return FAIL(EAGAIN);
  }
  if (length > input_end - input_start) length = input_end - input_start;
  memcpy(into, input + input_start, length);
  input_start += length;
  return length;
}

ssize_t send(int fd, const void *bytes, size_t length, int flags) {
  if (fd != client) return REAL(send)(fd, bytes, length, flags);
  report(FRAME_SEND, 0, 0, bytes, length);
  return length;
}

ssize_t write(int fd, const void *bytes, size_t length) {
  if (fd != STDERR_FILENO || control < 0) return REAL(write)(fd, bytes, length);
  report(FRAME_LOG, 0, 0, bytes, length);
  return length;
}

// Refusals.

#define OUTGOING "an outgoing connection of PostgreSQL (replication, dblink or a foreign table)"
#define SHELL "a shell command run by PostgreSQL (COPY PROGRAM or archiving)"

static int refuse(const char *what) {
  report(FRAME_REFUSED, 0, 0, what, strlen(what));
  return FAIL(EPERM);
}

int connect(UNUSED int fd, UNUSED __CONST_SOCKADDR_ARG address, UNUSED socklen_t length) {
  return refuse(OUTGOING);
}

int system(UNUSED const char *command) { return refuse(SHELL); }
FILE *popen(UNUSED const char *command, UNUSED const char *mode) { refuse(SHELL); return NULL; }

// A client resolves even a numeric address first. The server parses pg_hba.conf with AI_NUMERICHOST.
int getaddrinfo(const char *host, const char *port, const struct addrinfo *hints,
                struct addrinfo **result) {
  if (!port && hints && hints->ai_flags & AI_NUMERICHOST)
    return REAL(getaddrinfo)(host, port, hints, result);
  refuse(OUTGOING);
  return EAI_FAIL;
}
