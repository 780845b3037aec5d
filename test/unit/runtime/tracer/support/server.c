// A correct program for the tracer's tests. It answers each line of input with one line, and exits
// with a message if it notices anything but a delay.

#define _GNU_SOURCE
#include <netinet/in.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#define CHECK(condition) ((condition) ? (void)0 : (dprintf(1, "failed: %s\n", #condition), _exit(1)))
#define WORKERS 7

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static long total;
static atomic_long deposits;
static atomic_int is_stopping;
static _Thread_local volatile int signals;

long library_sum(long count);

long sum(long count) {
  long result = 0;
  for (long each = 1; each <= count; each++) result += each;
  return result;
}

void *deposit(void *unused) {
  pthread_mutex_lock(&lock);
  total += sum(10);
  pthread_mutex_unlock(&lock);
  deposits++;
  return unused;
}

void count_signal(int number) { signals += number > 0; }

void start_thread(void) {
  pthread_t thread;
  CHECK(pthread_create(&thread, NULL, deposit, NULL) == 0);
  pthread_join(thread, NULL);
}

void fork_child(void) {
  int status;
  pid_t child = fork();
  if (child == 0) _exit(sum(10));
  CHECK(waitpid(child, &status, 0) == child && status == 55 << 8);
}

void spawn_child(void) {
  int status;
  pid_t child = vfork();
  if (child == 0) _exit(sum(10) == 55 ? execl("/bin/true", "true", NULL) : 1);
  CHECK(waitpid(child, &status, 0) == child && status == 0);
}

void raise_signals(void) {
  signals = 0;
  raise(SIGUSR1);
  raise(SIGTRAP);
  __asm__ volatile("int3");
  CHECK(signals == 3);
}

void *repeat(void *argument) {
  for (long kind = (long)argument; !is_stopping;) {
    if (kind < 2) start_thread();
    else if (kind == 2) fork_child();
    else if (kind == 3) spawn_child();
    else if (kind == 4) raise_signals();
    else deposit(NULL);
  }
  return NULL;
}

void *wait_forever(void *unused) {
  sigset_t set;
  sigemptyset(&set);
  sigaddset(&set, SIGCHLD);
  pthread_sigmask(SIG_BLOCK, &set, NULL);
  struct epoll_event event;
  CHECK(epoll_wait(epoll_create(1), &event, 1, -1) >= 0);
  return unused;
}

void deposit_with_signals_blocked(void) {
  sigset_t all, before, after;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  deposit(NULL);
  pthread_sigmask(SIG_SETMASK, &before, &after);
  CHECK(sigismember(&after, SIGTRAP));
}

void patch_code(void) {
  void *page = (void *)((long)sum & -4096);
  CHECK(mprotect(page, 8192, PROT_READ | PROT_WRITE | PROT_EXEC) == 0);
  *(char *)sum ^= 1;
  mprotect(page, 8192, PROT_READ | PROT_EXEC);
}

int main(void) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
  struct sigaction action = {.sa_handler = count_signal, .sa_flags = SA_NODEFER};
  int listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  pthread_t workers[WORKERS], other;
  sigaction(SIGUSR1, &action, NULL);
  for (char word[32]; scanf("%31s", word) == 1; dprintf(1, "ok\n")) {
#define ON(command) if (strcmp(word, command) == 0)
    ON("listen") CHECK(!bind(listener, (void *)&address, sizeof address) && !listen(listener, 1));
    ON("deposit") deposit(NULL);
    ON("background") pthread_create(&other, NULL, deposit, NULL);
    ON("join") pthread_join(other, NULL);
    ON("library") CHECK(library_sum(10) == 55);
    ON("fork") fork_child();
    ON("epoll") pthread_create(&other, NULL, wait_forever, NULL);
    ON("handle") sigaction(SIGTRAP, &action, NULL);
    ON("ignore") signal(SIGTRAP, SIG_IGN);
    ON("block") deposit_with_signals_blocked();
    ON("patch") patch_code();
    for (long kind = 0; kind < WORKERS; kind++) {
      ON("start") pthread_create(&workers[kind], NULL, repeat, (void *)kind);
      ON("stop") is_stopping = 1, pthread_join(workers[kind], NULL);
    }
    ON("stop") CHECK(total == 55 * deposits);
  }
}
