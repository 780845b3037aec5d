// Function tables and breakpoint sites, in constructed files and in the output of real compilers.

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ServerFiles } from '../../../../src/runtime/sandbox/functions/server-files.ts';
import {
  isManagedRuntime,
  type Program,
  readProgram,
  UnsupportedProgram,
} from '../../../../src/runtime/sandbox/functions/symbols/program.ts';
import { isThere } from '../../../support/requirements.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { nightlyTest, slowDescribe } from '../../../support/tiers.ts';
import { bytesOf, goImage, nativeImage, TEXT } from './images.ts';

const folder = temporaryFolder('symbols');
const path = join(folder, 'server');

function open(image?: Buffer): Program {
  if (image !== undefined) writeFileSync(path, image);
  const program = readProgram(path);
  onTestFinished(program.close);
  return program;
}

const namesOf = (program: Program): string[] => program.functions.map(({ name }) => name);
const sitesOf = (program: Program, name: string): number[] =>
  program.find(name).flatMap(program.sitesOf);
const sitesIn = (hex: string, machine?: number): number[] =>
  sitesOf(open(nativeImage([{ name: 'f', hex }], machine)), 'f');

describe('a Go function table', () => {
  it.each([15, 16, 18, 20, 26])(
    'is read in the layout of Go 1.%i, and compared with the code',
    (minor) => {
      const program = open(goImage(minor));
      expect(program.functions).toEqual([
        { name: 'main.a', fileOffset: TEXT, size: 8 },
        { name: 'main.b', fileOffset: TEXT + 8, size: 8 },
      ]);
      expect(sitesOf(program, 'a')).toEqual([0, 1]);
      expect(program.find('a').map(program.codeOf)).toEqual([bytesOf('90 e802000000 c3 cc')]);
      expect(() => open(goImage(minor, { shift: 1 }))).toThrow('does not match the code');
    },
  );

  it('is found without a section of its own', () => {
    expect(namesOf(open(goImage(20, { section: '.data.rel.ro' })))).toEqual(['main.a', 'main.b']);
  });
});

describe('a symbol table', () => {
  it('omits aliases, cold parts, ifuncs, overlaps, invalid code and libraries', () => {
    const image = nativeImage([
      { name: 'apply', hex: 'c3' },
      { name: 'apply_alias', hex: '', start: 0, size: 1 },
      { name: 'apply.part.0', hex: 'c3' },
      { name: 'apply.cold', hex: 'c3' },
      { name: 'resolver', hex: 'c3', type: 10 },
      { name: 'outer', hex: 'b0', size: 2 },
      { name: 'inner', hex: 'c3' },
      { name: 'data', hex: '06' },
      { name: 'arena.c', hex: '', type: 4 },
      ...['je_malloc', 'arena_grow', 'je_free', 'commit'].map((name) => ({ name, hex: 'c3' })),
    ]);
    expect(namesOf(open(image))).toEqual(['apply', 'apply', 'commit']);
  });

  it('is searched by full name, or else by an ending after a separator', () => {
    const names = ['put', '_ZN2db3putEv', '_ZN2db3getEv', '_ZN2db3getEi', 'forget'];
    const program = open(nativeImage(names.map((name) => ({ name, hex: 'c3' }))));
    const found = ['put', 'get', 'et', ''].map((name) => program.find(name).map((fn) => fn.name));
    expect(found).toEqual([['put'], ['db::get', 'db::get'], [], []]);
  });

  nightlyTest('lists the largest of 200,000 functions, and still finds the others', () => {
    const code = Array.from({ length: 200_000 }, (_, n) => ({
      name: `f${n}`,
      hex: n % 4 ? 'c3' : '90c3',
    }));
    const program = open(nativeImage(code));
    expect([program.functions.length, program.omitted]).toEqual([50_000, 150_000]);
    expect(program.functions.every(({ size }) => size === 2)).toBe(true);
    expect(sitesOf(program, 'f199999')).toEqual([0]);
  });
});

describe('breakpoint sites', () => {
  it.each([
    'f30f1efa',
    '48b8 ffd0ffd0ffd0ffd0',
    '66b8 ffd0',
    '6681c1 ffd0',
    'a1 ffd0ffd0ffd0ffd0',
    'f6c1 e8',
    'f7d8',
    'f700 ffd0ffd0',
    '8b4424 e8',
    '8b0425 ffd0ffd0',
    'c705 00100000 ffd0ffd0',
    '662e0f1f84 0000000000',
    '660f3a0fc1 e8',
    '660f3800c1',
    'c5f877',
    'c5f970c1 e8',
    'c4e37d18c1 01',
    '62f17c481040 e8',
    '87ca',
    'ffe0',
    'c8 ffd000',
  ])('include a call after %s, and nothing within it', (hex) => {
    expect(sitesIn(`90 ${hex} ffd0 c3`)).toEqual([0, 1 + bytesOf(hex).length]);
  });

  it('include atomic instructions', () => {
    expect(sitesIn('90 f00fb10a 8708 c3')).toEqual([0, 1, 5]);
  });

  it.each([
    ['a branch into an instruction', '7401 f00fb10a c3'],
    ['an incomplete last instruction', '90 ffd0 b800'],
    ['an unknown instruction', '90 ffd0 06'],
    ['embedded data', '8b0501000000 c3 ffd0ffd0'],
  ])('are only the entry of a function with %s', (_, hex) => {
    expect(sitesIn(hex)).toEqual([0]);
  });

  it('are spread over a long function', () => {
    expect(sitesIn('ffd0'.repeat(255))).toEqual(Array.from({ length: 128 }, (_, n) => 4 * n));
  });

  it('are never inside an exclusive pair on arm64', () => {
    // nop; ldaxr; blr; stlxr; cbnz; casal; ldaddal; bl f; ret
    const hex = '1f2003d5 01fc5f88 60003fd6 01fc0288 a2ffff35 02fce188 0200e1b8 f9ffff97 c0035fd6';
    expect(sitesIn(hex, 183)).toEqual([0, 4, 20, 24, 28]);
  });
});

it.each([
  ['node', 'C', nativeImage([{ name: 'main', hex: 'c3' }]), false],
  ['node', 'Go', goImage(20), false],
  ['beam', 'Go', goImage(20), false],
  ['java', 'C', nativeImage([{ name: 'main', hex: 'c3' }]), true],
])('decides whether %s, written in %s, is a managed runtime', (name, _, image, expected) => {
  writeFileSync(path, image);
  expect(isManagedRuntime(path, `/bin/${name}`)).toBe(expected);
});

it('recognizes the real Node.js', () => {
  expect(new ServerFiles().inspect(process.pid).limit).toContain('runs on Node.js');
});

describe('an unsupported file', () => {
  it.each([
    ['is not an ELF program; use', Buffer.from('#!/bin/sh\n')],
    ['unsupported architecture; use', nativeImage([], 243)],
    ['unknown version; build it with Go', goImage(99)],
    ['Go 1.11 or older; build it with Go', goImage(11)],
    ['is truncated or malformed', goImage(20).subarray(0, -1)],
    ['lies outside the code', nativeImage([{ name: 'f', hex: 'c3', size: 1 << 20 }])],
  ])('is refused: %s', (message, image) => {
    expect(() => open(image)).toThrow(message);
  });

  it('is refused if it is missing or a directory', () => {
    expect(() => readProgram(join(folder, 'missing'))).toThrow(UnsupportedProgram);
    expect(() => readProgram(folder)).toThrow(UnsupportedProgram);
  });

  nightlyTest('causes no other error, whichever byte is damaged', () => {
    for (const image of [goImage(26), nativeImage([{ name: '_ZN1a1bEv', hex: '90ffd0c3' }])])
      for (const [at, byte] of image.entries()) {
        writeFileSync(path, Buffer.from(image).fill(byte ^ 0xff, at, at + 1), {
          flag: at ? 'r+' : 'w',
        });
        try {
          const program = open();
          program.functions.forEach(program.sitesOf);
          program.close();
        } catch (error) {
          expect(error).toBeInstanceOf(UnsupportedProgram);
        }
      }
  });
});

const C_SOURCE = `
#include <pthread.h>
#include <stdio.h>
#include <unistd.h>
pthread_mutex_t lock;
void apply(void) {
  pthread_mutex_lock(&lock);
  printf("%d", getpid());
  fsync(1);
  pthread_mutex_unlock(&lock);
}
int main(void) { apply(); }`;

const GO_SOURCE = `package main
type store struct{ done chan int }
func init() { println() }
//go:noinline
func (s *store) apply() { println(); s.done <- 1; close(s.done) }
func main() { go new(store).apply() }`;

slowDescribe('a compiled program', () => {
  describe.skipIf(!isThere('cc', 'the symbols of C programs'))('in C', () => {
    function compile(flags: string): Program {
      execFileSync('cc', [...flags.split(' '), '-o', path, '-xc', '-'], { input: C_SOURCE });
      return open();
    }

    it.each(['-no-pie', '-O2 -fno-plt', '-shared -fPIC -s', '-static'])(
      'has sites at locks and I/O with %s',
      (flags) => {
        const program = compile(flags);
        expect(sitesOf(program, 'apply')).toHaveLength(4);
        expect(['getpid', '_start'].flatMap(program.find)).toEqual([]);
      },
    );

    it('is refused if it is stripped', () => {
      expect(() => compile('-s')).toThrow(
        'has no function symbols; use a build that is not stripped',
      );
    });
  });

  it.skipIf(!isThere('go', 'the symbols of Go programs'))(
    'in Go can be stripped',
    () => {
      writeFileSync(join(folder, 'main.go'), GO_SOURCE);
      execFileSync('go', ['build', '-ldflags=-s -w', '-o', 'go-server', 'main.go'], {
        cwd: folder,
      });
      const program = readProgram(join(folder, 'go-server'));
      onTestFinished(program.close);
      expect(namesOf(program)).toEqual(['main.(*store).apply', 'main.main']);
      expect(sitesOf(program, 'apply')).toHaveLength(3);
    },
    120_000,
  );
});
