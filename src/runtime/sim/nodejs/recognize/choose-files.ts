// Chooses the files from which a container is simulated. A plain project runs in place. Any other
// runs from its image if Docker can provide that, or else from the local build output.

import { InputError } from '../../../../base/errors.ts';
import type { ImageOutcome, ImageRequest, OpenImage } from '../../../deployment/image-files.ts';
import type { ServerProcess } from '../../../implementation.ts';
import { type Recognized, recognize } from '../recognize.ts';
import { checkBuildAge } from './build-age.ts';
import { cannotSimulate, ImageNeeded } from './command-line.ts';
import { startWords } from './container-command.ts';
import { decisions, imageKey } from './decisions.ts';
import { readDockerfile } from './dockerfile.ts';
import { mentionsNode } from './start-command.ts';

const VARIABLE = 'ORDEAL_SIM_FILES';

type Note = (text: string) => void;

/** Must precede `recognize`. Throws an `InputError` if neither kind of files can be used. */
export async function chooseFiles(
  server: ServerProcess,
  openImage: OpenImage | undefined,
  note: Note = () => undefined,
): Promise<void> {
  const source = server.sources.find((one) => one.kind === 'build' || one.kind === 'image');
  if (source === undefined) return;
  const { images, expired } = decisions();
  const key = imageKey(server);
  const local = tryRecognize(server);
  const preference = preferredFiles();
  if (!wantsImage(local, source, preference)) {
    if (!expired.delete(key)) return;
    images.delete(key);
    if (source.kind !== 'build' || local instanceof ImageNeeded) return;
    if (local?.commands[0]?.container === undefined) return;
    const { isNodeImage, bases } = readDockerfile(source);
    if (!isNodeImage && bases[0] !== undefined) {
      note(
        `the variables, entry point and files of the image ${bases[0]} are not simulated unless you set ${VARIABLE}=image`,
      );
    }
    return;
  }
  const name = source.kind === 'build' ? source.dockerfile : source.name;
  let outcome: ImageOutcome | undefined = expired.has(key) ? undefined : images.get(key);
  if (outcome === undefined) {
    const bases = source.kind === 'build' ? readDockerfile(source).bases : [name];
    outcome =
      preference === 'local' || openImage === undefined
        ? { obstacle: `${VARIABLE} is local` }
        : await openImage({
            source,
            server,
            required: preference === 'image' ? [] : bases,
            accepts: (config) =>
              local !== null ||
              'NODE_VERSION' in config.env ||
              mentionsNode(startWords(config, server)),
            progress: note,
          });
    images.set(key, outcome);
    expired.delete(key);
    if ('root' in outcome)
      note(`${name}: simulating the files of image ${outcome.id.slice(0, 12)}`);
  }
  if ('root' in outcome || (local === null && !outcome.isAccepted)) return;
  const why = `the image is not used because ${outcome.obstacle}`;
  if (local === null || preference === 'image') {
    throw cannotSimulate(`${name}: ${why}`, 'correct that');
  }
  try {
    if (local instanceof ImageNeeded) throw local;
    for (const text of checkLocalBuilds(local)) note(`${name}: ${text}; ${why}`);
  } catch (error) {
    if (!(error instanceof ImageNeeded)) throw error;
    throw new InputError({
      message: error.message,
      hint: `${error.remedy}, or use another runtime; ${why}`,
    });
  }
}

function preferredFiles(): string {
  const value = process.env[VARIABLE] || 'auto';
  if (['auto', 'image', 'local'].includes(value)) return value;
  throw new InputError({
    message: `${VARIABLE}: expected auto, image or local, got ${JSON.stringify(value)}`,
    hint: 'correct or unset the variable',
  });
}

function tryRecognize(server: ServerProcess): Recognized | ImageNeeded | null {
  try {
    return recognize(server, null);
  } catch (error) {
    if (error instanceof ImageNeeded) return error;
    throw error;
  }
}

function wantsImage(
  local: Recognized | ImageNeeded | null,
  { kind }: ImageRequest['source'],
  preference: string,
): boolean {
  if (local instanceof ImageNeeded) return true;
  const isForced = preference === 'image' && kind === 'build';
  // Only the engine knows whether a prebuilt image is a Node.js program.
  if (local === null) return isForced || kind === 'image';
  return local.builds.length > 0 || (isForced && local.commands[0]?.container !== undefined);
}

/** Returns a note for each output that it had not checked before. */
function checkLocalBuilds({ commands, builds }: Recognized): ReadonlySet<string> {
  const { checked } = decisions();
  const notes = new Set<string>();
  for (const { file } of commands.filter((one) => !checked.has(one.file))) {
    for (const build of builds) {
      const output = checkBuildAge(build, file);
      notes.add(
        output === null
          ? `simulating the project's files, which may be stale unless you have run \`${build.command}\``
          : `simulating the local build output ${output} in place of \`${build.command}\`, assuming that it is a clean build with the Dockerfile's arguments and variables`,
      );
    }
    checked.add(file);
  }
  return notes;
}
