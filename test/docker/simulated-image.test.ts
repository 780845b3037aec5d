// The simulator runs a built project from the files of its image.

import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openImage } from '../../src/runtime/docker/extract/open-image.ts';
import { describeBaseImage, ensureBaseImage } from '../../src/runtime/docker/images/base-image.ts';
import { projectWith } from '../support/project-files.ts';
import { BUILT_APP, simulateProject } from '../support/simulated-project.ts';
import { describeWithEngine, engine } from './support/engine.ts';

describeWithEngine('a simulated image', () => {
  it('is built once, and also runs as a prebuilt image', async () => {
    vi.stubEnv('DOCKER_HOST', engine().address);
    vi.stubEnv('XDG_CACHE_HOME', join(projectWith({}), 'cache'));
    onTestFinished(() => void vi.unstubAllEnvs());
    const base = describeBaseImage(engine());
    await ensureBaseImage(engine(), base, () => undefined);
    const folder = projectWith({
      'compose.yaml': BUILT_APP,
      'package.json': '{}',
      Dockerfile: `FROM ${base.tag}\nWORKDIR /usr/src/app\nCOPY . .\nRUN ["node", "build.js"]\nENV A=1\nENTRYPOINT ["node", "out.js"]`,
      'build.js': `const fs = require('fs');
        fs.copyFileSync('source.js', 'out.js');
        fs.writeFileSync('/made', 'built');
        fs.symlinkSync('/made', 'link');`,
      'source.js': `const { readFileSync } = require('fs');
        console.log(process.env.A, readFileSync('/made') + '', readFileSync('link') + '');`,
    });
    const open = vi.fn(openImage);
    const { lines, notes } = await simulateProject(folder, open);
    const id = /files of image (\w+)/.exec(notes)?.[1] ?? '';
    onTestFinished(async () => void (await engine().docker.getImage(id).remove({ force: true })));
    expect(lines).toEqual(['1 built built']);
    expect(open).toHaveBeenCalledOnce();
    const prebuilt = projectWith({ 'compose.yaml': `services: { app: { image: "${id}" } }` });
    expect((await simulateProject(prebuilt, openImage)).lines).toEqual(lines);
  });
});
