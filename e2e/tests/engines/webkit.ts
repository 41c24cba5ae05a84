import { existsSync, readdirSync } from 'node:fs';
import { expect } from '@playwright/test';
import type { Running } from './startProgram.ts';
import { freePort, startProgram } from './startProgram.ts';
import type { Tab, WindowSize } from './Tab.ts';
import { webDriverInput } from './Tab.ts';

/** Sends a command of the WebDriver protocol; rejects with the driver's message. */
async function send<T>(method: string, address: string, body?: object): Promise<T> {
  const answer = await fetch(address, { method, body: body ? JSON.stringify(body) : null });
  const { value } = (await answer.json()) as { value: T & { message?: string } };
  if (!answer.ok) throw new Error(`${method} ${address}: ${value.message}`);
  return value;
}

/** Without a window manager, WebKitGTK's view sometimes stays 1 px high and its driver hangs. */
const WINDOW_MANAGER = '/usr/bin/matchbox-window-manager';

/** Returns whether the machine has the programs for a virtual display. */
export function hasScreen(): boolean {
  return ['/usr/bin/Xvfb', WINDOW_MANAGER].every((p) => existsSync(p));
}

/** Starts a virtual display on which windows are maximized. */
async function startScreen({ width, height }: WindowSize): Promise<Running> {
  const args = [
    '-displayfd',
    '1',
    '-screen',
    '0',
    `${width}x${height}x24`,
    '-nolisten',
    'tcp',
    '-noreset',
  ];
  const server = await startProgram('Xvfb', args, /^(\d+)\n/);
  const options = ['-display', `:${server.match[1]}`, '-use_titlebar', 'no'];
  const manager = await startProgram(WINDOW_MANAGER, options, /^/);
  return { ...server, stop: () => manager.stop().then(() => server.stop()) };
}

function environmentFor(screen: Running): NodeJS.ProcessEnv {
  return {
    ...process.env,
    DISPLAY: `:${screen.match[1]}`,
    LANG: 'C.UTF-8',
    // WebKitGTK 2.50 stops within a minute or so when workers draw on a canvas through OpenGL.
    WEBKIT_SKIA_ENABLE_CPU_RENDERING: '1',
  };
}

/** Opens a URL in WebKitGTK's browser without the driver, so that it has a profile on disk. Returns how to end it. */
export async function openInWebKit(
  url: string,
  profile: string,
  size: WindowSize,
): Promise<() => Promise<void>> {
  const program = readdirSync('/usr/lib')
    .map((architecture) => `/usr/lib/${architecture}/webkit2gtk-4.1/MiniBrowser`)
    .find((path) => existsSync(path))!;
  const screen = await startScreen(size);
  const env = { ...environmentFor(screen), XDG_DATA_HOME: profile, XDG_CACHE_HOME: profile };
  const browser = await startProgram(program, [url], /^/, env);
  return () => browser.stop().then(() => screen.stop());
}

const CAPABILITIES = {
  alwaysMatch: {
    timeouts: { script: 60_000 },
    'webkitgtk:browserOptions': { args: ['--automation'] },
  },
};

/** Starts WebKitGTK's browser through its driver. */
export async function startWebKit(program: string, size: WindowSize): Promise<Tab> {
  const screen = await startScreen(size);
  const port = await freePort();
  const driver = await startProgram(program, [`--port=${port}`], /^/, environmentFor(screen));
  const root = `http://127.0.0.1:${port}`;
  await expect(() => send('GET', `${root}/status`)).toPass();
  const made = await send<{ sessionId: string; capabilities: { browserVersion: string } }>(
    'POST',
    `${root}/session`,
    {
      capabilities: CAPABILITIES,
    },
  );
  const session = `${root}/session/${made.sessionId}`;
  return {
    version: made.capabilities.browserVersion,
    open: async (url) => {
      await send('POST', `${session}/url`, { url });
    },
    reload: () => send('POST', `${session}/refresh`, {}),
    evaluate: async (expression) => {
      const script = `const done = arguments[0];
        (async () => JSON.stringify([await (${expression})]))()
          .then(done, (e) => done('!' + e));`;
      const said = await send<string>('POST', `${session}/execute/async`, { script, args: [] });
      if (said.startsWith('!')) throw new Error(said.slice(1));
      return (JSON.parse(said) as [unknown])[0];
    },
    ...webDriverInput((actions) => send('POST', `${session}/actions`, { actions })),
    picture: async () => Buffer.from(await send<string>('GET', `${session}/screenshot`), 'base64'),
    close: async () => {
      await send('DELETE', session).catch(() => undefined);
      await driver.stop();
      await screen.stop();
    },
  };
}
