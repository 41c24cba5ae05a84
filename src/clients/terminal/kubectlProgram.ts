import { isCompose, TO_CONVERT } from '../kubectl/manifest/isCompose.ts';
import { apiVersionOf } from '../../engine/api/Kind.ts';
import { KINDS } from '../../engine/api/kinds.ts';
import { Files } from '../../engine/shell/Files.ts';
import { absolutePath, dirName } from '../../engine/shell/paths.ts';
import type { ToolContext } from '../../engine/shell/Tool.ts';
import type { Env } from '../kubectl/cli/Command.ts';
import { kubectl } from '../kubectl/kubectl.ts';
import { missingKindHint, notNeededHint } from '../kubectl/client/notNeeded.ts';
import { copyHints, unreadHint } from '../kubectl/manifest/copyHints.ts';
import type { AsyncProgram } from './AsyncPrograms.ts';
import { withCreationHints } from './creationHints.ts';
import { downloadFile, downloadHints } from './downloadFile.ts';
import { kubectlEditor } from './editors.ts';
import { eitherSignal } from './eitherSignal.ts';
import { missingNodeHint } from './missingNodeHint.ts';
import type { Keyboard, Workstation } from './Workstation.ts';
import { ENABLE_GATEWAY } from '../../engine/api/gateway/unmodelled.ts';
import { PROGRAM_CODE } from './programCode.ts';
import { readBinary } from '../../engine/shell/binaries.ts';
import { missingKubeconfigHint, withKubeconfig } from './withKubeconfig.ts';
import { execInControlPlane } from './node/controlPlaneExec.ts';

/** Errors that follow from differences between this cluster and those of courses. */
const ADVICE: readonly (readonly [RegExp, string])[] = [
  [
    /Metrics API not available/,
    'run "minikube addons enable metrics-server" to collect metrics, then wait a minute and try again',
  ],
  [
    /"IPv6": not configured on this cluster|not configured for dual-stack/,
    'not modelled: IPv6. This cluster supports only IPv4, so remove the IPv6 and dual-stack settings',
  ],
  [
    /no context exists|cluster ".*" does not exist/,
    'to see the available contexts and clusters, run "kubectl config get-contexts"',
  ],
  [
    /the path "(?:[\w-]+\.)+(?:io|com)\/.*" does not exist/,
    'if you meant a URL, add https:// at the beginning',
  ],
  [
    /type "(?:gateway(?:class)?|httproute|referencegrant|gtw|gc|refgrant)(?:e?s)?"|"gateway\.networking\S+ Resource=.*could not find/,
    `Gateway API is an add-on. To install it, run: ${ENABLE_GATEWAY}`,
  ],
  [
    /type "(?:(?:grpc|tls|tcp|udp)route|listenerset|backendtlspolic)/,
    'not modelled: this Gateway API resource type. Use a Gateway with an HTTPRoute instead',
  ],
];

const DRIVER_KINDS = /^(?:csidriver|csistoragecapacit)/i;

/** Courses from before `ipMode` use a wildcard to get either the IP address or the host name. */
const WILDCARD_HINT =
  'hint: since Kubernetes 1.30, ".*" also matches the ipMode field of a load balancer, so the output includes "VIP". Use ".ip" instead\n';

const NO_KUBECTL = /\b(?:kubectl|k): (?:command )?not found\r?\n/;
const EXIT_HINT =
  'hint: this shell runs inside a container, which has no kubectl. Type "exit" to return to your own terminal\n';

/** Returns hints for built-in kinds in an alpha or beta version, for which kubectl suggests CRDs. */
function versionHints(error: string): readonly string[] {
  const missing = error.matchAll(/for kind "(\w+)" in version "([\w.]+)\/v\d(?:alpha|beta)\d"/g);
  const kinds = [...missing].flatMap(
    ([, name, group]) =>
      KINDS.find((k) => k.kind === name && (k.group === group || group === 'extensions')) ?? [],
  );
  return [...new Set(kinds)].map(
    (k) =>
      `hint: this version of Kubernetes serves ${k.kind} as ${apiVersionOf(k)}. Update apiVersion and any fields that have changed\n`,
  );
}

const isDocker = ({ name }: ToolContext): boolean => name === 'docker' || name === 'podman';

/** Reads standard input only for a command that uses it, so that `while read` loops keep theirs. */
function inputOf(c: ToolContext): string {
  if (isDocker(c)) {
    const reads = /^(?:image )?load$| (?:-|-f-|-t?it?|--interactive|--password-stdin)(?: |$)/;
    return !c.isTerminal(0) && reads.test(c.args.join(' ')) ? c.readAll() : '';
  }
  const own = c.args.slice(0, c.args.includes('--') ? c.args.indexOf('--') : undefined);
  const asFile = own.some((w) => /^(?:-f=?|--(?:filename|patch-file)=)?-$|\/dev\/stdin$/.test(w));
  const passedOn =
    !c.isTerminal(0) && own.some((w) => /^-[tq]*i[tq]*$|^--stdin(?:=true)?$/.test(w));
  return asFile || passedOn ? c.readAll() : '';
}

function fileAccess(
  c: ToolContext,
  w: Workstation,
): Required<Pick<Env, 'files' | 'readFile' | 'listFiles' | 'writeFile'>> {
  const { cwd, user, now } = c;
  const files = new Files(w.files, { cwd, user, umask: 0o022 }, now);
  const pipes = new Map(
    c.args.flatMap((a) => a.match(/\/dev\/fd\/\d+$/) ?? []).map((p) => [p, c.files.read(p)]),
  );
  return {
    files,
    readFile(path) {
      w.files.discover?.(absolutePath(cwd, path));
      return files.find(path)?.kind === 'file' ? files.read(path) : pipes.get(path);
    },
    listFiles: (path) => (files.find(path)?.kind === 'directory' ? files.list(path) : undefined),
    writeFile(path, text) {
      files.makeDirectories(dirName(path));
      files.write(path, text);
    },
  };
}

async function withHints(
  w: Workstation,
  words: readonly string[],
  env: Env,
  isAttended: boolean,
): Promise<number> {
  const manifests = new Map<string, string>();
  let lastError = '';
  if (isAttended && words.some((word) => word.includes('loadBalancer.ingress[0].*')))
    env.err(WILDCARD_HINT);
  const isInContainer = isAttended && words.some((word) => /^-(?:it|ti|t|-tty)$/.test(word));
  const code = await kubectl(words, {
    ...env,
    out: (text) => {
      env.out(text);
      if (isInContainer && NO_KUBECTL.test(text)) env.err(EXIT_HINT);
    },
    err: (text) => env.err((lastError = text)),
    onManifest: (source, text) => manifests.set(source, text),
  });
  if (env.signal.aborted) return code;
  if (isAttended) {
    for (const hint of versionHints(lastError)) env.err(hint);
    if (lastError.startsWith('No resources found') && words.some((word) => DRIVER_KINDS.test(word)))
      env.err('note: not modelled: the objects that a storage driver creates to describe itself\n');
    for (const [, node] of lastError.matchAll(/nodes "(.*)" not found/g))
      env.err(missingNodeHint(w, node!));
  }
  if (code === 0) {
    for (const [source, text] of manifests) env.err(unreadHint(text, source));
    return code;
  }
  for (const [source, text] of manifests)
    env.err(
      isCompose(text)
        ? `hint: ${source} is a Compose file, not a Kubernetes manifest. To convert it, ${TO_CONVERT}\n`
        : copyHints(text, source, lastError).join(''),
    );
  env.err(missingKubeconfigHint(w, env, lastError, isAttended));
  env.err(missingKindHint(lastError));
  env.err(notNeededHint(/namespaces "(.*)" not found/.exec(lastError)?.[1] ?? ''));
  const advice = ADVICE.find(([error]) => error.test(lastError));
  if (isAttended && advice) env.err(`hint: ${advice[1]}\n`);
  if (words.some((word) => /^[–—]|(?:^|=)[“”‘’]/.test(word))) {
    env.err(
      'hint: the command contains a long dash or curly quotes, probably from copying and pasting. Retype them as -- or "\n',
    );
  }
  return code;
}

/** Returns kubectl, or by their names helm, docker and podman, as a program of the terminal. */
export function kubectlProgram(w: Workstation, keyboard: Keyboard): AsyncProgram {
  return (c, io) => {
    const { transport, config, ports } = w;
    const typed: Partial<Env> = {
      ask: (prompt, withdraw) => keyboard.ask(prompt, eitherSignal(io.signal, withdraw)),
      onInterrupt: (handler) => keyboard.onInterrupt(handler),
    };
    const access = fileAccess(c, w);
    const env: Env = {
      ...io,
      ...access,
      ...(c.isTerminal(0) && keyboard.isForeground(c.pid) ? typed : {}),
      transport,
      config,
      ports,
      stdin: inputOf(c),
      download: {
        file: (url) => downloadFile(w, url, io.signal),
        hints: (url, failure) => downloadHints(w, url, failure),
      },
      variables: c.env,
      cwd: c.cwd,
      random: () => c.random(),
      edit: kubectlEditor(c, io, w, keyboard),
      execInControlPlane: (pod, command) => execInControlPlane(w, io, pod, command),
    };
    const { args, name } = c;
    if (isDocker(c)) {
      const run = {
        ...env,
        args,
        workstation: w,
        files: access.files,
        isPodman: name === 'podman',
      };
      return PROGRAM_CODE.docker().then((docker) => docker(run));
    }
    const hinted = (run: (own: Env) => Promise<number>) => (own: Env) =>
      keyboard.isAttended() ? withCreationHints(w, own, run) : run(own);
    if (name === 'helm')
      return PROGRAM_CODE.helm().then(async (helm) => {
        const code = await withKubeconfig(
          w,
          args,
          env,
          hinted((own) => helm(args, own)),
        );
        if (code !== 0) env.err(notNeededHint(args.join(' ')));
        return code;
      });
    const binary = w.node && env.readFile?.('/usr/bin/kubectl');
    if (w.node && binary === undefined) {
      env.err('bash: kubectl: command not found\n');
      return Promise.resolve(127);
    }
    const version = readBinary(binary ?? '')?.version;
    return withKubeconfig(
      w,
      args,
      { ...env, version },
      hinted((own) => withHints(w, args, own, keyboard.isAttended())),
    );
  };
}
