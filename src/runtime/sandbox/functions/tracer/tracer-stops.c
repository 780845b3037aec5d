// Handles the stops and exits of traced threads, so that the program sees its usual signals.

#include "tracer.h"
#include <sys/syscall.h>
#include <sys/user.h>

/* The kernel's internal result for "restart this call, unless a signal handler runs". */
#define ERESTARTNOHAND 514
/* Missing from the headers before Linux 5.11. */
#define EPOLL_PWAIT2 441

/* They can fail with EINTR without a handler, and have then had no effect. See signal(7). */
static const long RESTARTABLE[] = {
    SYS_epoll_wait, SYS_epoll_pwait,  EPOLL_PWAIT2, SYS_rt_sigtimedwait, SYS_semop,
    SYS_semtimedop, SYS_io_getevents, SYS_accept,   SYS_accept4,         SYS_connect,
    SYS_read,       SYS_readv,        SYS_recvfrom, SYS_recvmsg,         SYS_recvmmsg,
    SYS_write,      SYS_writev,       SYS_sendto,   SYS_sendmsg,         SYS_sendmmsg,
    SYS_sendfile,   SYS_io_uring_enter,
};

/* An interrupt wakes a thread, and so does an ignored signal while the thread is traced. */
static void hide_interruption(pid_t id) {
  struct user_regs_struct registers;
  if (ptrace(PTRACE_GETREGS, id, 0L, &registers) != 0 || (long)registers.rax != -EINTR) return;
  for (size_t index = 0; index < sizeof RESTARTABLE / sizeof *RESTARTABLE; index++) {
    if (RESTARTABLE[index] != (long)registers.orig_rax) continue;
    registers.rax = -ERESTARTNOHAND;
    ptrace(PTRACE_SETREGS, id, 0L, &registers);
  }
}

void resume(struct thread *thread, int signal) {
  thread->release_at_ms = NEVER;
  /* Any other stop cancels a pending interrupt. */
  if (thread->awaits_interrupt) ptrace(PTRACE_INTERRUPT, thread->id, 0L, 0L);
  ptrace(PTRACE_CONT, thread->id, 0L, (long)signal);
}

static void detach_thread(struct thread *thread) {
  struct task_status status = status_of(thread->id);
  if (status.pending & ~status.blocked & SIGNAL_BIT(SIGTRAP)) {
    /* The interrupt overtook a trap. The thread reports that before it runs any instruction. */
    thread->awaits_interrupt = true;
    ptrace(PTRACE_CONT, thread->id, 0L, 0L);
  } else if (ptrace(PTRACE_DETACH, thread->id, 0L, 0L) == 0) {
    forget_thread(thread);
  }
}

/* After an interrupt, the start of a thread, SIGSTOP or SIGCONT. */
static void handle_interrupt(struct thread *thread, bool is_paused) {
  thread->awaits_interrupt = false;
  hide_interruption(thread->id);
  if (thread->process->phase == DETACHING) detach_thread(thread);
  else ptrace(is_paused ? PTRACE_LISTEN : PTRACE_CONT, thread->id, 0L, 0L);
}

void handle_event(pid_t id, int status) {
  struct thread *thread = find_thread(id);
  if (!WIFSTOPPED(status)) {
    if (thread != NULL) forget_thread(thread);
    return;
  }
  int event = status >> 16, signal = WSTOPSIG(status);
  if (event == PTRACE_EVENT_EXEC) {
    /* The new program has one thread, and no breakpoints. */
    forget_process(id);
    ptrace(PTRACE_DETACH, id, 0L, 0L);
    return;
  }
  if (thread == NULL) thread = adopt_thread(id);
  if (event == PTRACE_EVENT_STOP) {
    handle_interrupt(thread, signal != SIGTRAP);
  } else if (event != 0) {
    resume(thread, 0);
  } else if (signal == SIGTRAP) {
    handle_trap(thread);
  } else {
    hide_interruption(id);
    resume(thread, signal);
  }
}
