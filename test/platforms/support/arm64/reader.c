/* Prints its clocks, in milliseconds, for each line of input. Another thread reads them without a pause. */

#include <errno.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static double read_real(clockid_t clock) {
  struct timespec now;
  syscall(SYS_clock_gettime, clock, &now);
  return now.tv_sec * 1e3 + now.tv_nsec / 1e6;
}

static double read_clock(clockid_t clock) {
  struct timespec now;
  if (clock_gettime(clock, &now) != 0 || now.tv_nsec < 0 || now.tv_nsec >= 1000000000) abort();
  return now.tv_sec * 1e3 + now.tv_nsec / 1e6;
}

static double read_time_of_day(void) {
  struct timeval now;
  struct timezone zone;
  if (gettimeofday(&now, &zone) != 0 || now.tv_usec < 0 || now.tv_usec >= 1000000) abort();
  return now.tv_sec * 1e3 + now.tv_usec / 1e3;
}

static void *keep_reading(void *unused) {
  /* Leaves most of the single processor to the agent. */
  nice(15);
  for (;;) {
    read_clock(CLOCK_REALTIME);
    read_time_of_day();
  }
}

int main(void) {
  pthread_t thread;
  struct timespec unused;
  if (pthread_create(&thread, NULL, keep_reading, NULL) != 0) abort();
  while (getchar() != EOF) {
    if (clock_gettime(99, &unused) != -1 || errno != EINVAL) abort();
    double before = read_real(CLOCK_REALTIME);
    printf("{\"fine\": [%f, %f], ", read_clock(CLOCK_REALTIME), read_time_of_day());
    printf("\"coarse\": [%f, %f], ", read_clock(CLOCK_REALTIME_COARSE), time(NULL) * 1e3);
    printf("\"monotonicError\": %f, ", read_clock(CLOCK_MONOTONIC) - read_real(CLOCK_MONOTONIC));
    printf("\"before\": %f, \"after\": %f}\n", before, read_real(CLOCK_REALTIME));
    fflush(stdout);
  }
}
