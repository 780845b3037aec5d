// The part of the preloaded library that runs Redis in lockstep. Redis sleeps only in `epoll_wait`.
// When that call would block, Redis has done all that it can: the library reports its output and
// its next timer, and waits for the next input. The library holds the client's end of each
// connection, so input and output have one order, and Redis needs no control connection.

#include "shim.h"

#include <glob.h>
#include <netdb.h>
#include <sys/epoll.h>
#include <sys/un.h>
#include <sys/wait.h>

enum { CHANNEL = 3, THREADS_MAX = 64 };
struct frame { int32_t kind, argument, length; };

static char bytes[FRAME_BYTES_MAX];
static FILE *input, *output;
static int is_server, readable, *sockets, socket_count, threads[THREADS_MAX], thread_count = -1;
static int last_opened = -1;

static void check(int is_ok, const char *what) {
  if (is_ok) return;
  perror(what);
  _exit(1);
}

static void put(int kind, int argument, const char *data, int length) {
  fwrite(&(struct frame){kind, argument, length}, sizeof(struct frame), 1, output);
  fwrite(data, 1, length, output);
}

static void drop(int id) {
  close(sockets[id]);
  sockets[id] = -1;
  put(FRAME_CLOSE, id, "", 0);
}

/* Returns whether there was any output, after which Redis may be able to write more. */
static int forward_replies(void) {
  struct epoll_event event;
  int has_output = 0;
  while (epoll_pwait(readable, &event, 1, 0, NULL) > 0) {
    int id = event.data.fd, length = read(sockets[id], bytes, sizeof bytes);
    if (length > 0) put(FRAME_DATA, id, bytes, length);
    else drop(id);
    has_output = 1;
  }
  return has_output;
}

static void forward_log(void) {
  static off_t at;
  for (int length; (length = pread(1, bytes, sizeof bytes, at)) > 0; at += length) {
    put(FRAME_LOG, 0, bytes, length);
  }
}

static void finish(void) {
  if (!is_server) return;
  forward_replies();
  fflush(stdout);
  forward_log();
}

__attribute__((constructor(102))) static void start_lockstep(void) {
  if (!getenv("ORDEAL_LOCKSTEP")) return;
  is_server = 1;
  monotonic_ns = MONOTONIC_START_NS;
  fcntl(CHANNEL, F_SETFL, 0);
  input = fdopen(CHANNEL, "r");
  output = fdopen(dup(CHANNEL), "w");
  readable = epoll_create1(0);
  check(input && output && dup2(memfd_create("log", 0), 1) == 1, "ordeal: channel");
  atexit(finish);
}

static void find_threads(void) {
  glob_t found;
  check(glob("/proc/self/task/*/stat", GLOB_NOSORT, NULL, &found) == 0, "ordeal: /proc");
  thread_count = 0;
  /* The main thread is listed first. */
  for (size_t i = 1; i < found.gl_pathc && thread_count < THREADS_MAX; i++) {
    threads[thread_count++] = open(found.gl_pathv[i], O_RDONLY);
  }
  globfree(&found);
}

static int is_busy(int thread) {
  char text[64] = {0};
  if (pread(thread, text, sizeof text - 1, 0) < 0) return 0;
  char *name_end = strrchr(text, ')');
  return name_end && (name_end[2] == 'R' || name_end[2] == 'D');
}

/* Background jobs, such as freeing a flushed database, take no virtual time. */
static void await_threads(void) {
  if (thread_count < 0) find_threads();
  for (int i = 0; i < thread_count; i++) {
    if (!is_busy(threads[i])) continue;
    usleep(20);
    i = -1;
  }
}

static void open_connection(int id) {
  struct sockaddr_un address = {AF_UNIX, SOCKET_PATH};
  if (id >= socket_count) sockets = realloc(sockets, (socket_count = 2 * id + 16) * sizeof(int));
  last_opened = id;
  int fd = sockets[id] = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
  check(connect(fd, (struct sockaddr *)&address, sizeof address) == 0, "ordeal: connect");
  epoll_ctl(readable, EPOLL_CTL_ADD, fd, &(struct epoll_event){EPOLLIN, {.fd = id}});
}

/* Redis sets the options of a connection when it accepts it, in the step that opened it. */
int setsockopt(int fd, int level, int name, const void *value, socklen_t length) {
  int option = last_opened < 0 ? -1 : simulated_option(level, name);
  if (option < 0) return REAL(setsockopt)(fd, level, name, value, length);
  int32_t body[] = {option, *(const int *)value};
  put(FRAME_OPTION, last_opened, (const char *)body, sizeof body);
  return 0;
}

static void take_input(void) {
  struct frame frame;
  do {
    if (fread(&frame, sizeof frame, 1, input) != 1) _exit(1);
    if (fread(bytes, 1, frame.length, input) != (size_t)frame.length) _exit(1);
    if (frame.kind == FRAME_TIME) memcpy((void *)&monotonic_ns, bytes, sizeof monotonic_ns);
  } while (frame.kind == FRAME_TIME);
  int id = frame.argument;
  if (frame.kind == FRAME_SIGNAL) raise(frame.argument);
  if (frame.kind == FRAME_OPEN) open_connection(id);
  if (frame.kind == FRAME_CLOSE && sockets[id] >= 0) shutdown(sockets[id], SHUT_WR);
  if (frame.kind == FRAME_DATA && sockets[id] >= 0) {
    if (send(sockets[id], bytes, frame.length, MSG_NOSIGNAL) != frame.length) drop(id);
  }
}

int epoll_wait(int poller, struct epoll_event *events, int capacity, int timeout_ms) {
  await_threads();
  do {
    int count = epoll_pwait(poller, events, capacity, 0, NULL);
    if (count != 0 || timeout_ms == 0) return count;
  } while (forward_replies());
  forward_log();
  put(FRAME_IDLE, timeout_ms, "", 0);
  fflush(output);
  take_input();
  return epoll_pwait(poller, events, capacity, 0, NULL);
}

/* A snapshot or an AOF rewrite is complete before Redis continues. */
pid_t fork(void) {
  if (output) fflush(output);
  siginfo_t status;
  pid_t child = REAL(fork)();
  if (child == 0) is_server = 0;
  if (child > 0) TEMP_FAILURE_RETRY(waitid(P_PID, child, &status, WEXITED | WNOWAIT));
  return child;
}

/* Redis seeds its generators with this. No real process can have an ID above 2^22. */
pid_t getpid(void) { return is_server ? 5000000 : syscall(SYS_getpid); }

int getaddrinfo(const char *host, UNUSED const char *port, UNUSED const struct addrinfo *hints,
                UNUSED struct addrinfo **result) {
  if (!host) host = "*";
  if (is_server) put(FRAME_OUTSIDE, 0, host, strlen(host));
  return EAI_FAIL;
}
