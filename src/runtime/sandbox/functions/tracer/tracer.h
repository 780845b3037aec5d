// Declarations that all parts of the tracer share. The tracer sets one-shot breakpoints in running
// programs on x86-64 Linux. ../tracer-process.ts describes its protocol. Include this file first.

#pragma once

#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/wait.h>
#include <unistd.h>

#define INT3 0xcc
#define NEVER INT64_MAX
#define SIGNAL_BIT(signal) (UINT64_C(1) << ((signal) - 1))

/* A site is never forgotten, because a trap can be reported after its breakpoint was removed. */
struct site {
  uint64_t offset;
  uint32_t hold_ms;
  bool is_armed;
};

/* An executable or a shared library. All processes that map it share its sites. */
struct file {
  struct file *next;
  int id, descriptor;
  unsigned major, minor;
  uint64_t inode;
  struct site *sites;
  size_t count, sorted_count, capacity;
};

struct mapping {
  uint64_t start, end, offset;
  struct file *file;
};

/* Only a TRACED process has breakpoints: one would kill a thread that is not traced. */
enum phase { ATTACHING, TRACED, DETACHING };

struct process {
  struct process *next;
  pid_t id, parent;
  enum phase phase;
  int memory;
  struct mapping *mappings;
  size_t mapping_count, thread_count;
  bool is_forked, handles_sigtrap;
};

struct thread {
  struct thread *next;
  pid_t id;
  struct process *process;
  bool awaits_interrupt;
  int64_t release_at_ms;
};

/* From /proc/ID/status. All zero if the thread is gone. */
struct task_status {
  pid_t process, parent, tracer;
  size_t thread_count;
  bool is_alive;
  uint64_t pending, blocked, ignored, caught;
};

/* tracer-system.c */
int64_t now_ms(void);
void *resize(void *memory, size_t bytes);
/* Valid until the next call. */
const char *proc_path(pid_t id, const char *name);
struct task_status status_of(pid_t id);

/* tracer-sites.c */
void add_file(const char *description);
struct file *find_file(unsigned major, unsigned minor, uint64_t inode);
void arm_sites(char *description);
void disarm_sites(void);
size_t first_site_from(const struct file *file, uint64_t offset);
struct site *find_site(const struct file *file, uint64_t offset);

/* tracer-memory.c */
bool write_code(const struct process *process, const void *bytes, size_t count, uint64_t address);
void write_requested(char *description);
void update_breakpoints(struct process *process);
const struct mapping *find_mapping(const struct process *process, uint64_t address);

/* tracer-processes.c */
extern struct process *processes;
extern struct thread *threads;
struct process *find_process(pid_t id);
struct thread *find_thread(pid_t id);
struct thread *adopt_thread(pid_t id);
void forget_thread(struct thread *thread);
void forget_process(pid_t id);
void attach(pid_t id);
/* Returns whether to call it again soon, even without an event. */
bool continue_attaching(struct process *process);
void detach(struct process *process);

/* tracer-stops.c */
void handle_event(pid_t id, int status);
void resume(struct thread *thread, int signal);

/* tracer-traps.c */
bool handles_sigtrap(pid_t id);
void handle_trap(struct thread *thread);
