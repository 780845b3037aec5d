// Why a server is not traced, with the remedy, and how the tracer can fail.

export const LIMITS = {
  absent: 'no server process was found; the node must be running, and have a network socket',
  architecture:
    'the server is not a native x86-64 program; use an x86-64 build on an x86-64 Linux host',
  forbidden:
    'the host forbids ptrace; run as root or with CAP_SYS_PTRACE, and check kernel.yama.ptrace_scope and the seccomp profile',
  modified:
    "a part of the server's code differs from its file, and is not traced; run it without tools that patch code, such as uprobes",
  sigtrap:
    'the server ignores SIGTRAP, or handles and blocks it, which a breakpoint would undo; start it with the default action for SIGTRAP',
  traced: 'the server is already traced; run it without a debugger or strace',
  unresponsive:
    'the server was frozen, blocked or exiting when the tracer attached; trace it while it runs',
  unwritable:
    "the kernel forbids writing to the server's code; use the boot option proc_mem.force_override=ptrace",
} as const;

export const FAILURES = {
  reset: "a breakpoint reset the server's action for SIGTRAP",
  unexplained: 'the server received a SIGTRAP that a breakpoint may have caused',
  unrestored: 'the tracer could not remove a breakpoint',
} as const;
