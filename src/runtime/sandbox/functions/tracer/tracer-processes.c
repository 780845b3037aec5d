// Attaches to processes and detaches from them. Nothing here waits, because a frozen thread, or
// one that waits for a disk, does not stop when it is interrupted.

#include "tracer.h"
#include <dirent.h>

/* EXITKILL: if the tracer is killed, no process may continue with breakpoints. */
static const long OPTIONS = PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK |
                            PTRACE_O_TRACEEXEC | PTRACE_O_EXITKILL;

struct process *processes;
struct thread *threads;

struct process *find_process(pid_t id) {
  struct process *process = processes;
  while (process != NULL && process->id != id) process = process->next;
  return process;
}

struct thread *find_thread(pid_t id) {
  struct thread *thread = threads;
  while (thread != NULL && thread->id != id) thread = thread->next;
  return thread;
}

static struct process *add_process(pid_t id) {
  struct process *process = resize(NULL, sizeof *process);
  *process = (struct process){
      .next = processes, .id = id, .parent = status_of(id).parent, .phase = DETACHING};
  process->memory = open(proc_path(id, "mem"), O_RDWR);
  return processes = process;
}

static struct thread *add_thread(struct process *process, pid_t id) {
  struct thread *thread = resize(NULL, sizeof *thread);
  *thread = (struct thread){.next = threads, .id = id, .process = process, .release_at_ms = NEVER};
  process->thread_count++;
  return threads = thread;
}

static void free_process(struct process *process) {
  struct process **link = &processes;
  while (*link != process) link = &(*link)->next;
  *link = process->next;
  printf("gone %d\n", process->id);
  close(process->memory);
  free(process->mappings);
  free(process);
}

void forget_thread(struct thread *thread) {
  struct thread **link = &threads;
  while (*link != thread) link = &(*link)->next;
  *link = thread->next;
  if (--thread->process->thread_count == 0) free_process(thread->process);
  free(thread);
}

void forget_process(pid_t id) {
  for (struct thread *thread = threads, *next; thread != NULL; thread = next) {
    next = thread->next;
    if (thread->process->id == id) forget_thread(thread);
  }
}

/* Registers a new thread or child, which the kernel has attached, at its first stop. */
struct thread *adopt_thread(pid_t id) {
  pid_t process_id = status_of(id).process;
  struct process *process = find_process(process_id);
  if (process == NULL) {
    process = add_process(process_id);
    process->is_forked = true;
    const struct process *parent = find_process(process->parent);
    if (parent != NULL && id == process_id) process->phase = parent->phase;
    if (process->memory < 0 && errno != ESRCH && status_of(id).is_alive) {
      printf("failure %d unrestored\n", id);
    }
    update_breakpoints(process);
  }
  return add_thread(process, id);
}

static void interrupt(struct thread *thread) {
  thread->awaits_interrupt = true;
  if (thread->release_at_ms != NEVER) resume(thread, 0);
  else ptrace(PTRACE_INTERRUPT, thread->id, 0L, 0L);
}

static void interrupt_all(const struct process *process) {
  for (struct thread *thread = threads; thread != NULL; thread = thread->next) {
    if (thread->process == process) interrupt(thread);
  }
}

enum seizure { SEIZED, ENDED, REFUSED };

static enum seizure seize(pid_t process_id, pid_t id) {
  if (ptrace(PTRACE_SEIZE, id, 0L, OPTIONS) == 0) return SEIZED;
  struct task_status status = status_of(id);
  if (status.tracer == getpid()) return SEIZED;
  if (!status.is_alive) return ENDED;
  printf("limit %d %s\n", process_id, status.tracer == 0 ? "forbidden" : "traced");
  return REFUSED;
}

void attach(pid_t id) {
  struct process *process = find_process(id);
  if (process == NULL) {
    if (seize(id, id) != SEIZED) return;
    process = add_process(id);
    add_thread(process, id);
  }
  if (process->phase == TRACED) {
    update_breakpoints(process);
  } else if (process->memory < 0) {
    if (status_of(id).is_alive) printf("limit %d forbidden\n", id);
    detach(process);
  } else if (process->phase == DETACHING) {
    process->phase = ATTACHING;
    interrupt_all(process);
  }
}

static void seize_other_threads(struct process *process) {
  DIR *tasks = opendir(proc_path(process->id, "task"));
  if (tasks == NULL) return;
  for (struct dirent *entry; process->phase == ATTACHING && (entry = readdir(tasks)) != NULL;) {
    pid_t id = atoi(entry->d_name);
    if (id == 0 || find_thread(id) != NULL) continue;
    enum seizure seizure = seize(process->id, id);
    if (seizure == SEIZED) interrupt(add_thread(process, id));
    if (seizure == REFUSED) detach(process);
  }
  closedir(tasks);
}

/*
 * A clone or vfork that began before its caller was seized creates an untraced task. It is complete
 * once the caller has stopped. Traced threads are counted by the kernel until the tracer reaps them,
 * so equal counts then prove that no thread is missing.
 */
bool continue_attaching(struct process *process) {
  for (const struct thread *thread = threads; thread != NULL; thread = thread->next) {
    if (thread->process == process && thread->awaits_interrupt) return false;
  }
  if (status_of(process->id).thread_count != process->thread_count) {
    seize_other_threads(process);
    return true;
  }
  /* After vfork, a child's breakpoints are also its parent's. */
  const struct process *parent = find_process(process->parent);
  if (parent != NULL && parent->phase == ATTACHING) return true;
  process->phase = TRACED;
  update_breakpoints(process);
  return false;
}

/* Each thread is detached at its next interrupt stop. */
void detach(struct process *process) {
  process->phase = DETACHING;
  update_breakpoints(process);
  interrupt_all(process);
}
