// A static program that writes to the memory of a process as its tracer. Node.js cannot call
// `ptrace`, and a compiler may be missing, so its machine code is here.
//
// It reads one request from stdin, seizes the process, writes to the descriptor `MEMORY_DESCRIPTOR`,
// and exits with 0 or the first errno. PTRACE_SEIZE does not stop the process, and the exit detaches
// it. The program never calls `wait`, so the kernel delivers a signal that arrives meanwhile.
//
// test/platforms/arm64.nightly.test.ts and test/cli/seized-writes.test.ts assemble the comments, and
// compare the results.

import { instructions } from './arm64.ts';
import { MACHINES, PT_LOAD } from './elf.ts';
import { quadwords, type Write } from './instruction-set.ts';

/** The open /proc/PID/mem, which the program inherits. */
export const MEMORY_DESCRIPTOR = 3;

const X86_64_CODE = [
  '4881ec00100000', // sub rsp, 4096
  '31c0', // xor eax, eax ; read
  '31ff', // xor edi, edi
  '4889e6', // mov rsi, rsp
  'ba00100000', // mov edx, 4096
  '0f05', // syscall
  '4885c0', // test rax, rax
  '7e47', // jle exit
  '488d2c04', // lea rbp, [rsp + rax] ; the end of the request
  '488d5c2408', // lea rbx, [rsp + 8]
  'b865000000', // mov eax, 101 ; ptrace
  'bf06420000', // mov edi, 0x4206 ; PTRACE_SEIZE
  '488b3424', // mov rsi, [rsp]
  '31d2', // xor edx, edx
  '4531d2', // xor r10d, r10d
  '0f05', // syscall
  '4885c0', // next: test rax, rax
  '7824', // js exit
  '31c0', // xor eax, eax
  '4839eb', // cmp rbx, rbp
  '731d', // jae exit
  '4c8b13', // mov r10, [rbx]
  '488b5308', // mov rdx, [rbx + 8]
  '488d7310', // lea rsi, [rbx + 16]
  '488d1c16', // lea rbx, [rsi + rdx]
  'b812000000', // mov eax, 18 ; pwrite64
  'bf03000000', // mov edi, 3
  '0f05', // syscall
  'ebd7', // jmp next
  'f7d8', // exit: neg eax
  '89c7', // mov edi, eax
  'b8e7000000', // mov eax, 231 ; exit_group
  '0f05', // syscall
];

const ARM64_CODE = [
  0xd14007ff, // sub sp, sp, #4096
  0xd28007e8, // mov x8, #63 ; read
  0xd2800000, // mov x0, #0
  0x910003e1, // mov x1, sp
  0xd2820002, // mov x2, #4096
  0xd4000001, // svc #0
  0xf100001f, // cmp x0, #0
  0x5400028d, // b.le exit
  0x8b2063f4, // add x20, sp, x0 ; the end of the request
  0x910023f3, // add x19, sp, #8
  0xd2800ea8, // mov x8, #117 ; ptrace
  0xd28840c0, // mov x0, #0x4206 ; PTRACE_SEIZE
  0xf94003e1, // ldr x1, [sp]
  0xd2800002, // mov x2, #0
  0xd2800003, // mov x3, #0
  0xd4000001, // svc #0
  0xb7f80160, // next: tbnz x0, #63, exit
  0xd2800000, // mov x0, #0
  0xeb14027f, // cmp x19, x20
  0x54000102, // b.hs exit
  0xa9400a63, // ldp x3, x2, [x19]
  0x91004261, // add x1, x19, #16
  0x8b020033, // add x19, x1, x2
  0xd2800888, // mov x8, #68 ; pwrite64
  0xd2800060, // mov x0, #3
  0xd4000001, // svc #0
  0x17fffff6, // b next
  0xcb0003e0, // exit: neg x0, x0
  0xd2800bc8, // mov x8, #94 ; exit_group
  0xd4000001, // svc #0
];

export const WRITER_CODE = {
  x64: Buffer.from(X86_64_CODE.join(''), 'hex'),
  arm64: instructions(...ARM64_CODE),
} as const;

const [FILE_HEADER_BYTES, SEGMENT_HEADER_BYTES] = [64, 56];
const [ET_EXEC, PT_GNU_STACK] = [2, 0x6474e551];
const [READ_EXECUTE, READ_WRITE] = [5, 6];
const LOAD_ADDRESS = 0x400000;
/** The largest page size of arm64. */
const ALIGNMENT = 0x10000;

/** The ELF file. See elf(5). */
export function writerProgram(architecture: keyof typeof MACHINES): Buffer {
  const code = WRITER_CODE[architecture];
  const codeAt = FILE_HEADER_BYTES + 2 * SEGMENT_HEADER_BYTES;
  const size = codeAt + code.length;
  const halves = (...values: number[]) => Buffer.from(Uint16Array.from(values).buffer);
  const words = (...values: number[]) => Buffer.from(Uint32Array.from(values).buffer);
  return Buffer.concat([
    Buffer.from('\x7fELF\x02\x01\x01'.padEnd(16, '\0'), 'latin1'),
    halves(ET_EXEC, MACHINES[architecture]),
    words(1),
    quadwords(LOAD_ADDRESS + codeAt, FILE_HEADER_BYTES, 0),
    words(0),
    halves(FILE_HEADER_BYTES, SEGMENT_HEADER_BYTES, 2, 0, 0, 0),
    words(PT_LOAD, READ_EXECUTE),
    quadwords(0, LOAD_ADDRESS, LOAD_ADDRESS, size, size, ALIGNMENT),
    // Security policies may refuse an executable stack.
    words(PT_GNU_STACK, READ_WRITE),
    quadwords(0, 0, 0, 0, 0, 0),
    code,
  ]);
}

/** The program reads at most 4,096 bytes. Each `at` is an address. */
export function writerRequest(pid: number, writes: readonly Write[]): Buffer {
  const records = writes.flatMap(({ at, bytes }) => [quadwords(at, bytes.length), bytes]);
  return Buffer.concat([quadwords(pid), ...records]);
}
