// Reads from a Dockerfile what its image would start, and where its files come from.

import { posix } from 'node:path';
import type { ServerSource } from '../../../implementation.ts';
import type { Variables } from './command-line.ts';
import { type Instruction, instructionsOf, jsonWords, wordsOf } from './dockerfile-syntax.ts';
import { effectsOf } from './run-effects.ts';

export interface Image {
  readonly isNodeImage: boolean;
  readonly hasBusyBox: boolean;
  /** The images that a build needs. */
  readonly bases: string[];
  user?: string | undefined;
  stopSignal?: string | undefined;
  /** Runs the shell form of a command. Default: `sh`. */
  shell?: 'sh' | 'bash';
  env: Variables;
  workingDir: string;
  entrypoint: readonly string[];
  command: readonly string[];
  readonly volumes: string[];
  readonly exposed: ExposedPort[];
  readonly steps: BuildStep[];
  /** The paths below which an instruction may have let other users than root write. */
  readonly granted: string[];
}

/** A TCP port of an `EXPOSE` instruction. A range gives its first and last port. */
export interface ExposedPort {
  readonly port: number;
  /** Set for `EXPOSE $PORT`, where the instruction itself has no number. */
  readonly variable: string | undefined;
}

export type BuildStep =
  | CopyStep
  | RunStep
  /** Files from another image, an archive or a URL. */
  | { readonly kind: 'import'; readonly place: string; readonly target: string }
  | { readonly kind: 'unsupported'; readonly place: string };

export interface RunStep {
  readonly kind: 'run';
  readonly place: string;
  readonly command: string;
  readonly workingDir: string;
  /** The files of each `--mount=type=bind`. */
  readonly mounts: readonly BuildStep[];
}

export interface CopyStep {
  readonly kind: 'copy';
  /** Such as `/shop/Dockerfile:5`. */
  readonly place: string;
  /** The steps of the stage that has the files. Default: the build context has them. */
  readonly stage?: readonly BuildStep[] | undefined;
  readonly patterns: readonly string[];
  readonly target: string;
  /** Whether the target is known to be a directory. */
  readonly isInto: boolean;
}

type Build = Extract<ServerSource, { readonly kind: 'build' }>;

interface Stage {
  readonly name: string | undefined;
  readonly image: Image;
  readonly args: Record<string, string>;
  readonly earlier: readonly Stage[];
  hasCommand: boolean;
}

const IGNORED = ['LABEL', 'MAINTAINER', 'HEALTHCHECK'];

export function plainImage(name: string): Image {
  const isDistroless = /\/distroless\/nodejs/.test(name);
  const isNonRoot = isDistroless && /:(debug-)?nonroot/.test(name);
  return {
    isNodeImage: isDistroless || /^(.*\/library\/|library\/|docker\.io\/)?node([:@]|$)/.test(name),
    hasBusyBox: name.includes('alpine'),
    bases: name === 'scratch' ? [] : [name],
    user: isNonRoot ? '65532' : undefined,
    env: { PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' },
    workingDir: isNonRoot ? '/home/nonroot' : '/',
    entrypoint: isDistroless ? ['node'] : [],
    command: [],
    volumes: [],
    exposed: [],
    steps: [],
    granted: [],
  };
}

/** Accepts any instruction, as the file may be for another language: see the `unsupported` step. */
export function readDockerfile(build: Build): Image {
  return readStages(build).built;
}

/** The image of the build's target stage, and those of all stages. */
export function readStages(build: Build): {
  readonly built: Image;
  readonly all: readonly Image[];
} {
  const preamble: Stage = {
    name: undefined,
    image: plainImage(''),
    args: {},
    earlier: [],
    hasCommand: false,
  };
  const stages: Stage[] = [];
  const named = (name: string) => stages.find((stage) => stage.name === name.toLowerCase());
  for (const instruction of instructionsOf(build.dockerfile)) {
    const stage = stages.at(-1) ?? preamble;
    if (instruction.name === 'FROM') {
      const [base = '', , name] = wordsOf(instruction.text, preamble.args, instruction.meter) ?? [];
      const parent = named(base);
      const image = structuredClone(parent?.image ?? plainImage(base));
      image.steps.push(...preamble.image.steps);
      stages.push({
        name: name?.toLowerCase(),
        image,
        args: { ...parent?.args },
        earlier: [...stages],
        hasCommand: false,
      });
    } else if (!apply(instruction, stage, build, preamble.args)) {
      stage.image.steps.push({ kind: 'unsupported', place: instruction.place });
    }
  }
  const built = (build.target === undefined ? stages.at(-1) : named(build.target)) ?? preamble;
  return { built: built.image, all: stages.map(({ image }) => image) };
}

/** Returns whether the instruction was understood. */
function apply(instruction: Instruction, stage: Stage, build: Build, globals: Variables): boolean {
  const { name, text } = instruction;
  const { image } = stage;
  if (IGNORED.includes(name)) return true;
  if (name === 'EXPOSE') {
    for (const port of exposedPorts(instruction, stage)) image.exposed.push(port);
    return true;
  }
  if (name === 'SHELL') {
    image.shell = jsonWords(text)?.some((word) => posix.basename(word) === 'bash') ? 'bash' : 'sh';
    return true;
  }
  if (name === 'RUN') {
    const step = runStep(instruction, stage);
    image.steps.push(step);
    image.granted.push(...effectsOf(step.command, step.workingDir).granted);
    return true;
  }
  if (name === 'CMD' || name === 'ENTRYPOINT') {
    // An entry point discards the command of the parent stage.
    if (!stage.hasCommand) image.command = [];
    stage.hasCommand ||= name === 'CMD';
    const { shell = 'sh' } = image;
    image[name === 'CMD' ? 'command' : 'entrypoint'] = jsonWords(text) ?? [shell, '-c', text];
    return true;
  }
  const words = wordsOf(text, { ...stage.args, ...image.env }, instruction.meter);
  if (words === null) return false;
  const pairs = words.map((word) => word.split(/=(.*)/s, 2) as [string, string?]);
  switch (name) {
    case 'ARG':
      for (const [key, fallback] of pairs) {
        const value = build.args?.[key] ?? fallback ?? globals[key];
        if (value !== undefined) stage.args[key] = value;
      }
      return true;
    case 'ENV': {
      const [first = '', ...rest] = words;
      const added = first.includes('=') ? pairs : [[first, rest.join(' ')]];
      image.env = { ...image.env, ...Object.fromEntries(added) };
      return added.every((pair) => pair.length === 2);
    }
    case 'WORKDIR':
      image.workingDir = posix.resolve(image.workingDir, words.join(' '));
      // BuildKit gives a new working directory to the current user.
      if (image.user !== undefined) image.granted.push(image.workingDir);
      return true;
    case 'USER':
      image.user = words[0];
      return true;
    case 'STOPSIGNAL':
      image.stopSignal = words[0];
      return true;
    case 'VOLUME':
      image.volumes.push(...words.map((word) => posix.resolve('/', word)));
      return true;
    case 'COPY':
    case 'ADD':
      image.steps.push(copyStep(instruction, words, stage));
      return words.length >= 2 && !text.includes('<<');
    default:
      return false;
  }
}

function exposedPorts(
  { text, meter }: Instruction,
  { args, image }: Stage,
): readonly ExposedPort[] {
  const variables = { ...args, ...image.env };
  return [...new Set(text.split(/\s+/))].flatMap((word) => {
    const variable = /\b\d/.test(word) ? undefined : /\$\{?(\w+)/.exec(word)?.[1];
    const expanded = wordsOf(word, variables, meter)?.join(' ') ?? word;
    return expanded
      .split(/\s+/)
      .flatMap((one) => (/\/(udp|sctp)$/i.test(one) ? [] : (one.match(/\b\d{1,5}\b/g) ?? [])))
      .map((port) => ({ port: Number(port), variable }));
  });
}

function runStep(instruction: Instruction, stage: Stage): RunStep {
  const { text, flags, place } = instruction;
  const { env, workingDir } = stage.image;
  const variables = { ...stage.args, ...env };
  const script = text.replace(/^<<\S+\n|\\\n/g, '');
  // Only paths are expanded: other commands are quoted in notes, and a variable may be a secret.
  const expanded = script.replace(
    /\b(mkdir|cd) [^;&|\n]+/g,
    (part) => wordsOf(part, variables, instruction.meter)?.join(' ') ?? part,
  );
  const mounts = flags.flatMap((flag) => {
    const pairs = /^mount=(.*)/.exec(flag)?.[1]?.split(',') ?? [];
    const options: Variables = Object.fromEntries(pairs.map((pair) => pair.split('=')));
    const { type = 'bind', from, src = '.', source = src, dst, target = dst } = options;
    if (type !== 'bind' || target === undefined) return [];
    const copy = { ...instruction, flags: from === undefined ? [] : [`from=${from}`] };
    return copyStep(copy, [source, target], stage);
  });
  return {
    kind: 'run',
    place,
    command: jsonWords(text)?.join(' ') ?? expanded,
    workingDir,
    mounts,
  };
}

function copyStep(
  { name, flags, place }: Instruction,
  words: readonly string[],
  { image: { workingDir, bases, granted }, earlier }: Stage,
): BuildStep {
  const from = flags.find((flag) => flag.startsWith('from='))?.slice('from='.length);
  const origin =
    from === undefined
      ? undefined
      : (earlier.find((one) => one.name === from.toLowerCase()) ?? earlier[Number(from)]);
  if (from !== undefined) bases.push(...(origin?.image.bases ?? [from]));
  const patterns = words.slice(0, -1);
  const written = words.at(-1) ?? '';
  const target = posix.resolve(workingDir, written);
  const isFetched = name === 'ADD' && patterns.some((each) => /:|\.(tar(\.\w+)?|tgz)$/.test(each));
  const isImport = isFetched || (from !== undefined && origin === undefined);
  // Files from another stage, an image or an archive keep their owners.
  if (isImport || origin?.image.granted.length || flags.some((flag) => /^ch(own|mod)=/.test(flag)))
    granted.push(target);
  if (isImport) return { kind: 'import', place, target };
  if (flags.some((flag) => !/^(from|chown|chmod|link)(=|$)/.test(flag))) {
    return { kind: 'unsupported', place };
  }
  const isInto = /(^\.|\/\.?)$/.test(written) || target === workingDir || patterns.length > 1;
  return { kind: 'copy', place, stage: origin?.image.steps, patterns, target, isInto };
}
