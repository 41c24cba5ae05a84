import { spawn } from 'node:child_process';
import { isatty } from 'node:tty';
import * as v from 'valibot';
import type { Entry } from './Kubeconfig.ts';
import type { Login } from './loadLogin.ts';

/** A plugin that cannot ask the user is stopped after this time. */
const PLUGIN_MS = 60_000;

/** The extension of a cluster that contains settings for its plugin. */
const PLUGIN_EXTENSION = 'client.authentication.k8s.io/exec';

const field = v.nullish(v.string(), '');
const OUTPUT = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    status: v.object({
      token: field,
      clientCertificateData: field,
      clientKeyData: field,
      expirationTimestamp: field,
    }),
  }),
  v.check(({ status }) => status.token !== '' || status.clientCertificateData !== ''),
);

type Plugin = NonNullable<Entry<'user'>['exec']>;

/** Returns the value of `KUBERNETES_EXEC_INFO`. */
function execInfo(plugin: Plugin, { cluster, authority }: Login, interactive: boolean): string {
  const clusterInfo = {
    server: cluster.server,
    'tls-server-name': cluster['tls-server-name'] || undefined,
    'insecure-skip-tls-verify': cluster['insecure-skip-tls-verify'] || undefined,
    'certificate-authority-data': authority?.toString('base64'),
    'proxy-url': cluster['proxy-url'] || undefined,
    config: cluster.extensions.find(({ name }) => name === PLUGIN_EXTENSION)?.extension ?? null,
  };
  const spec = { ...(plugin.provideClusterInfo && { cluster: clusterInfo }), interactive };
  return JSON.stringify({ kind: 'ExecCredential', apiVersion: plugin.apiVersion, spec });
}

function whyNotStarted({ command, installHint }: Plugin, code: string | undefined): string {
  if (code !== 'ENOENT') return `the plugin ${command} cannot be started (${code})`;
  return `the plugin ${command} is not installed\n${installHint}`;
}

/** Runs a plugin and returns its standard output. In a terminal, the user sees its messages at once. */
function outputOf(plugin: Plugin, login: Login, signal: AbortSignal): Promise<string> {
  const { command, args, env, interactiveMode } = plugin;
  const isInteractive = interactiveMode !== 'Never' && isatty(0);
  if (interactiveMode === 'Always' && !isInteractive)
    throw new Error(`the plugin ${command} needs a terminal (interactiveMode: Always)`);
  const child = spawn(command, args, {
    env: {
      ...process.env,
      ...Object.fromEntries(env.map(({ name, value }) => [name, value])),
      KUBERNETES_EXEC_INFO: execInfo(plugin, login, isInteractive),
    },
    stdio: [
      isInteractive ? 'inherit' : 'ignore',
      'pipe',
      isInteractive || isatty(2) ? 'inherit' : 'pipe',
    ],
    signal,
  });
  const output: Buffer[] = [];
  const messages: Buffer[] = [];
  child.stdout?.on('data', (chunk: Buffer) => output.push(chunk));
  child.stderr?.on('data', (chunk: Buffer) => messages.push(chunk));
  let timer: NodeJS.Timeout | undefined;
  return new Promise<string>((resolve, reject) => {
    const said = (): string => String(Buffer.concat(messages)).trim();
    const giveUp = (): void =>
      reject(
        new Error(`the plugin ${command} did not finish within ${PLUGIN_MS / 1000} s\n${said()}`),
      );
    if (!isInteractive) timer = setTimeout(giveUp, PLUGIN_MS);
    child.on('error', ({ code }: NodeJS.ErrnoException) =>
      reject(new Error(whyNotStarted(plugin, code))),
    );
    child.on('close', (code, killedBy) => {
      if (code === 0) resolve(String(Buffer.concat(output)));
      else reject(new Error(said() || `the plugin ${command} exited with ${code ?? killedBy}`));
    });
  }).finally(() => {
    // Nothing of the plugin may keep this process alive, not even pipes that its children hold open.
    clearTimeout(timer);
    if (child.pid !== undefined) child.kill();
    child.stdout?.destroy();
    child.stderr?.destroy();
  });
}

/** Runs an exec plugin and returns the status of the ExecCredential that it prints. */
export async function runPlugin(
  plugin: Plugin,
  login: Login,
  signal: AbortSignal,
): Promise<v.InferOutput<typeof OUTPUT>['status']> {
  if (plugin.command === '') throw new Error('the exec plugin has no command');
  const result = v.safeParse(OUTPUT, await outputOf(plugin, login, signal));
  // The parser's message would quote the output, which may contain a credential.
  if (!result.success) throw new Error(`the plugin ${plugin.command} printed no credential`);
  return result.output.status;
}
