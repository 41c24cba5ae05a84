import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createServer } from 'vite';
import { expect, it, onTestFinished, vi } from 'vitest';
import { bundleWorkerPlugin } from './bundleWorkerPlugin.ts';
import { hotTextsPlugin } from './hotTextsPlugin.ts';

/** Serves a small project. `edit` changes a file, and resolves to the message that the page gets. */
async function serve(files: Readonly<Record<string, string>>) {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'kubarium-dev-')));
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  }
  const server = await createServer({
    root,
    configFile: false,
    logLevel: 'silent',
    plugins: [hotTextsPlugin(), bundleWorkerPlugin()],
    server: { host: '127.0.0.1', port: 0, watch: null },
  });
  await server.listen();
  onTestFinished(async () => {
    await server.close();
    rmSync(root, { recursive: true });
  });
  const send = vi.spyOn(server.environments.client.hot, 'send');
  const get = async (path: string): Promise<string> =>
    (await fetch(server.resolvedUrls!.local[0] + path)).text();
  const edit = (file: string, text: string) =>
    new Promise((resolve) => {
      send.mockImplementation((...message) => resolve(message));
      writeFileSync(join(root, file), text);
      server.watcher.emit('change', join(root, file));
    });
  return { get, edit, send };
}

it('sends edited texts to the page without reloading it', async () => {
  const file = 'src/app/page/frame.ko.json';
  const { get, edit, send } = await serve({ [file]: '{"title":"old"}' });
  await get(`${file}?import`);
  expect(await edit(file, '{"title":"new"}')).toEqual([
    'kubarium:texts',
    { namespace: 'frame', language: 'ko', texts: { title: 'new' } },
  ]);
  expect(await get(`${file}?import`)).toContain('"new"');
  expect(send).toHaveBeenCalledOnce();
});

it('serves the worker as one file, and reloads the page when a part of it changes', async () => {
  const { get, edit } = await serve({
    'src/worker/worker.ts': "void import('./part.ts');",
    'src/worker/part.ts': "postMessage('before');",
  });
  const url = 'src/worker/worker.ts?worker_file&type=module';
  expect(await get(url)).toContain('"before"');
  expect(await edit('src/worker/part.ts', "postMessage('after');")).toEqual([
    { type: 'full-reload' },
  ]);
  expect(await get(url)).toContain('"after"');
});
