// The tracer's event loop: requests, stops of threads, and the ends of holds.

#include "tracer.h"
#include <limits.h>
#include <poll.h>
#include <sys/resource.h>
#include <sys/signalfd.h>

#define READ_BYTES 65536
/* A thread that has not stopped by then is frozen or blocked. The work continues after the reply. */
#define REPLY_MS_MAX 1000
/* The exit of an untraced thread causes no event. */
#define RESCAN_MS 5
/* So that a stream of signals delays neither requests nor the ends of holds. */
#define EVENTS_PER_TURN 64

static bool is_exiting, is_releasing;
static int unanswered;
static int64_t reply_by_ms = NEVER;

static int64_t earlier(int64_t a, int64_t b) { return a < b ? a : b; }

static void release(void) {
  is_releasing = true;
  disarm_sites();
  for (struct process *each = processes; each != NULL; each = each->next) detach(each);
}

static void begin_exit(void) {
  is_exiting = true;
  release();
}

static void run_request(char *request) {
  is_releasing = false;
  for (char *line; (line = strsep(&request, "\n")) != NULL;) {
    const char *command = strsep(&line, " ");
    if (strcmp(command, "file") == 0) add_file(line);
    else if (strcmp(command, "clear") == 0) disarm_sites();
    else if (strcmp(command, "sites") == 0) arm_sites(line);
    else if (strcmp(command, "attach") == 0) attach(atoi(line));
    else if (strcmp(command, "write") == 0) write_requested(line);
    else if (strcmp(command, "release") == 0) release();
  }
  unanswered++;
  reply_by_ms = now_ms() + REPLY_MS_MAX;
}

static void read_requests(void) {
  static char *input;
  static size_t length;
  input = resize(input, length + READ_BYTES);
  ssize_t count = read(STDIN_FILENO, input + length, READ_BYTES);
  if (count <= 0) {
    begin_exit();
    return;
  }
  length += count;
  for (char *end; (end = memchr(input, '\0', length)) != NULL;) {
    run_request(input);
    length -= end + 1 - input;
    memmove(input, end + 1, length);
  }
}

static int open_signals(void) {
  const int numbers[] = {SIGCHLD, SIGTERM, SIGINT, SIGHUP, SIGPIPE};
  sigset_t set;
  sigemptyset(&set);
  for (size_t index = 0; index < sizeof numbers / sizeof *numbers; index++) {
    sigaddset(&set, numbers[index]);
  }
  sigprocmask(SIG_BLOCK, &set, NULL);
  return signalfd(-1, &set, 0);
}

static void wait_for_input(int signals, int64_t until_ms) {
  struct pollfd inputs[] = {{.fd = signals, .events = POLLIN},
                            {.fd = is_exiting ? -1 : STDIN_FILENO, .events = POLLIN}};
  int64_t timeout_ms = earlier(until_ms - now_ms(), INT_MAX);
  if (poll(inputs, 2, timeout_ms < 0 ? 0 : timeout_ms) <= 0) return;
  if (inputs[1].revents != 0) read_requests();
  struct signalfd_siginfo info;
  if (inputs[0].revents == 0 || read(signals, &info, sizeof info) <= 0) return;
  if (info.ssi_signo != SIGCHLD && !is_exiting) begin_exit();
}

/* The result is negative if nothing is traced, and positive if events may remain. */
static pid_t handle_events(void) {
  pid_t ids[EVENTS_PER_TURN], last = 0;
  int statuses[EVENTS_PER_TURN], count = 0;
  /* Collected first: waitpid prefers the newest threads, which could starve the others. */
  while (count < EVENTS_PER_TURN && (last = waitpid(-1, &statuses[count], __WALL | WNOHANG)) > 0) {
    ids[count++] = last;
  }
  for (int index = 0; index < count; index++) handle_event(ids[index], statuses[index]);
  return count > 0 ? ids[0] : last;
}

/* Returns when the next hold ends. */
static int64_t end_holds(void) {
  int64_t now = now_ms(), next = NEVER;
  for (struct thread *thread = threads; thread != NULL; thread = thread->next) {
    if (thread->release_at_ms <= now) resume(thread, 0);
    next = earlier(next, thread->release_at_ms);
  }
  return next;
}

int main(void) {
  /* Each traced process takes a descriptor. */
  struct rlimit limit;
  getrlimit(RLIMIT_NOFILE, &limit);
  limit.rlim_cur = limit.rlim_max;
  setrlimit(RLIMIT_NOFILE, &limit);
  int signals = open_signals();
  if (signals < 0) return EXIT_FAILURE;
  for (;;) {
    pid_t waited = handle_events();
    bool is_tracing = waited >= 0, is_busy = is_releasing && is_tracing;
    int64_t wake_at_ms = earlier(end_holds(), waited > 0 ? 0 : NEVER);
    for (struct process *each = processes; each != NULL; each = each->next) {
      if (each->phase != ATTACHING) continue;
      if (continue_attaching(each)) wake_at_ms = earlier(wake_at_ms, now_ms() + RESCAN_MS);
      is_busy |= each->phase == ATTACHING;
    }
    if (!is_busy || reply_by_ms <= now_ms()) {
      for (; unanswered > 0; unanswered--) puts("done");
      reply_by_ms = NEVER;
    }
    fflush(stdout);
    if (is_exiting && !is_tracing) return EXIT_SUCCESS;
    wait_for_input(signals, earlier(wake_at_ms, reply_by_ms));
  }
}
