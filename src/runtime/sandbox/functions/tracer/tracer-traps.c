// Handles SIGTRAP: holds a thread at a breakpoint, and delivers the program's own traps.

#include "tracer.h"
#include <sys/user.h>

/* The last byte of `int $3`, the long form of INT3. */
#define TRAP_VECTOR 3

bool handles_sigtrap(pid_t id) {
  struct task_status status = status_of(id);
  return (status.caught | status.ignored) & SIGNAL_BIT(SIGTRAP);
}

/*
 * If a thread blocks or ignores SIGTRAP, a trap unblocks it and resets its action, before the tracer
 * can read either. A mask with all other fault signals comes from sigfillset, and is repaired.
 */
static void check_signal_state(const struct thread *thread) {
  const uint64_t faults =
      SIGNAL_BIT(SIGILL) | SIGNAL_BIT(SIGBUS) | SIGNAL_BIT(SIGFPE) | SIGNAL_BIT(SIGSEGV);
  struct process *process = thread->process;
  /* A child often resets its signal actions itself, before exec. */
  bool is_reset = process->handles_sigtrap && !process->is_forked && !handles_sigtrap(thread->id);
  uint64_t mask;
  if (ptrace(PTRACE_GETSIGMASK, thread->id, sizeof mask, &mask) != 0) return;
  if (is_reset) {
    process->handles_sigtrap = false;
    printf("failure %d reset\n", process->id);
  }
  if ((mask & faults) != faults) return;
  mask |= SIGNAL_BIT(SIGTRAP);
  ptrace(PTRACE_SETSIGMASK, thread->id, sizeof mask, &mask);
}

static bool has_own_trap(const struct process *process, uint64_t address) {
  uint8_t byte;
  return pread(process->memory, &byte, 1, address) == 1 && (byte == INT3 || byte == TRAP_VECTOR);
}

void handle_trap(struct thread *thread) {
  const struct process *process = thread->process;
  struct user_regs_struct registers;
  siginfo_t info;
  /* These fail only if the thread was killed meanwhile. */
  if (ptrace(PTRACE_GETREGS, thread->id, 0L, &registers) != 0) return;
  if (ptrace(PTRACE_GETSIGINFO, thread->id, 0L, &info) != 0) return;

  uint64_t address = registers.rip - 1;
  const struct mapping *mapping = find_mapping(process, address);
  struct site *site =
      mapping == NULL ? NULL : find_site(mapping->file, address - mapping->start + mapping->offset);
  uint8_t original = INT3;
  if (site != NULL && pread(mapping->file->descriptor, &original, 1, site->offset) != 1) {
    printf("failure %d unrestored\n", process->id);
  }
  bool is_at_site = original != INT3, is_from_instruction = info.si_code == SI_KERNEL;
  if (!is_at_site || !is_from_instruction) {
    /* The kernel may have merged a sent SIGTRAP with that of a breakpoint. */
    if (is_at_site || (is_from_instruction && !has_own_trap(process, address))) {
      printf("failure %d unexplained\n", process->id);
    }
    resume(thread, SIGTRAP);
    return;
  }

  if (!write_code(process, &original, 1, address)) {
    printf("failure %d unrestored\n", process->id);
  }
  registers.rip = address;
  ptrace(PTRACE_SETREGS, thread->id, 0L, &registers);
  check_signal_state(thread);
  if (site->is_armed && process->phase == TRACED) {
    site->is_armed = false;
    printf("hit %d %lu %u\n", mapping->file->id, site->offset, site->hold_ms);
    if (site->hold_ms > 0) {
      /* The clock rounds down. */
      thread->release_at_ms = now_ms() + 1 + site->hold_ms;
      return;
    }
  }
  resume(thread, 0);
}
