import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { WebSocket } from 'undici';
import { startProgram } from './startProgram.ts';
import type { Tab, WindowSize } from './Tab.ts';
import { webDriverInput } from './Tab.ts';

interface Answer {
  readonly id?: number;
  readonly type: 'success' | 'error' | 'event';
  readonly result?: unknown;
  readonly message?: string;
}

/** One connection that speaks WebDriver BiDi. */
class BiDi {
  readonly #socket: WebSocket;
  readonly #waiting = new Map<number, (a: Answer) => void>();
  #id = 0;

  private constructor(socket: WebSocket) {
    this.#socket = socket;
    socket.addEventListener('message', (e) => {
      const answer = JSON.parse(String(e.data)) as Answer;
      if (answer.id !== undefined) this.#waiting.get(answer.id)?.(answer);
    });
  }

  static connect(address: string): Promise<BiDi> {
    const socket = new WebSocket(address);
    return new Promise((resolve, reject) => {
      socket.addEventListener('open', () => resolve(new BiDi(socket)));
      socket.addEventListener('error', (e) => reject(new Error(e.message)));
    });
  }

  send<T>(method: string, params: object): Promise<T> {
    const id = ++this.#id;
    this.#socket.send(JSON.stringify({ id, method, params }));
    return new Promise<T>((resolve, reject) => {
      this.#waiting.set(id, (a) => {
        this.#waiting.delete(id);
        if (a.type === 'success') resolve(a.result as T);
        else reject(new Error(`${method}: ${a.message}`));
      });
    });
  }

  close(): void {
    this.#socket.close();
  }
}

/** The result of `script.evaluate`. */
interface Evaluated {
  readonly type: 'success' | 'exception';
  readonly result?: { readonly value?: string };
  readonly exceptionDetails?: { readonly text: string };
}

function makeProfile(): string {
  const profile = mkdtempSync(join(tmpdir(), 'kubarium-firefox-'));
  // Nothing is fetched from outside, and no second process survives the first.
  const prefs = {
    'app.update.disabledForTesting': true,
    'browser.shell.checkDefaultBrowser': false,
    'datareporting.policy.dataSubmissionEnabled': false,
    'network.captive-portal-service.enabled': false,
    'network.connectivity-service.enabled': false,
    'services.settings.server': 'data:,#remote-settings-dummy/v1',
    'toolkit.telemetry.server': '',
    'focusmanager.testmode': true,
    'intl.accept_languages': 'en-US',
  };
  const lines = Object.entries(prefs).map(
    (p) => `user_pref(${p.map((x) => JSON.stringify(x)).join()});`,
  );
  writeFileSync(join(profile, 'user.js'), lines.join('\n'));
  return profile;
}

async function launch(program: string, profile: string, size: WindowSize) {
  const args = ['--headless', '--width=1440', '--height=900', '--no-remote', '--profile', profile];
  const running = await startProgram(
    program,
    [...args, '--remote-debugging-port=0', 'about:blank'],
    /WebDriver BiDi listening on (ws:\S+)/,
  );
  const bidi = await BiDi.connect(`${running.match[1]}/session`);
  const made = await bidi.send<{ capabilities: { browserVersion: string } }>('session.new', {
    capabilities: {},
  });
  const tree = await bidi.send<{ contexts: [{ context: string }] }>('browsingContext.getTree', {});
  const { context } = tree.contexts[0];
  // Otherwise the address bar keeps the focus.
  await bidi.send('browsingContext.activate', { context });
  await bidi.send('browsingContext.setViewport', { context, viewport: size });
  return { running, bidi, context, version: made.capabilities.browserVersion };
}

/** Starts Firefox without a window; it speaks WebDriver BiDi itself. */
export async function startFirefox(program: string, size: WindowSize): Promise<Tab> {
  const profile = makeProfile();
  let { running, bidi, context, version } = await launch(program, profile, size);
  return {
    version,
    open: async (url) => {
      await bidi.send('browsingContext.navigate', { context, url, wait: 'complete' });
    },
    reload: () => bidi.send('browsingContext.reload', { context, wait: 'complete' }),
    evaluate: async (expression) => {
      const answer = await bidi.send<Evaluated>('script.evaluate', {
        expression: `(async () => JSON.stringify([await (${expression})]))()`,
        target: { context },
        awaitPromise: true,
      });
      if (answer.type === 'exception') throw new Error(answer.exceptionDetails?.text);
      return (JSON.parse(answer.result!.value!) as [unknown])[0];
    },
    ...webDriverInput((actions) => bidi.send('input.performActions', { context, actions })),
    picture: async () => {
      const { data } = await bidi.send<{ data: string }>('browsingContext.captureScreenshot', {
        context,
      });
      return Buffer.from(data, 'base64');
    },
    restart: async () => {
      void bidi.send('browser.close', {});
      await running.exited;
      ({ running, bidi, context, version } = await launch(program, profile, size));
    },
    close: async () => {
      bidi.close();
      await running.stop();
      rmSync(profile, { recursive: true, force: true });
    },
  };
}
