// Time, memory and /proc.

#include "tracer.h"
#include <time.h>

int64_t now_ms(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

void *resize(void *memory, size_t bytes) {
  void *resized = realloc(memory, bytes);
  if (resized == NULL) abort();
  return resized;
}

const char *proc_path(pid_t id, const char *name) {
  static char path[64];
  snprintf(path, sizeof path, "/proc/%d/%s", id, name);
  return path;
}

struct task_status status_of(pid_t id) {
  struct task_status status = {0};
  FILE *file = fopen(proc_path(id, "status"), "r");
  if (file == NULL) return status;
  for (char line[256]; fgets(line, sizeof line, file) != NULL;) {
    char *value = line;
    const char *name = strsep(&value, "\t");
    if (value == NULL) continue;
    if (strcmp(name, "State:") == 0) status.is_alive = *value != 'Z' && *value != 'X';
    else if (strcmp(name, "Tgid:") == 0) status.process = atoi(value);
    else if (strcmp(name, "PPid:") == 0) status.parent = atoi(value);
    else if (strcmp(name, "TracerPid:") == 0) status.tracer = atoi(value);
    else if (strcmp(name, "Threads:") == 0) status.thread_count = atoi(value);
    else if (strcmp(name, "SigPnd:") == 0) status.pending = strtoul(value, NULL, 16);
    else if (strcmp(name, "SigBlk:") == 0) status.blocked = strtoul(value, NULL, 16);
    else if (strcmp(name, "SigIgn:") == 0) status.ignored = strtoul(value, NULL, 16);
    else if (strcmp(name, "SigCgt:") == 0) status.caught = strtoul(value, NULL, 16);
  }
  fclose(file);
  return status;
}
