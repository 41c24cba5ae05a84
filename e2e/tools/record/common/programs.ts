import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { GATEWAY_VERSION, KUBERNETES_VERSION } from '../../../../src/engine/api/release.ts';

/** The release whose components are built: the modelled one, or `KUBARIUM_KUBERNETES`. */
export const BUILT_VERSION = process.env['KUBARIUM_KUBERNETES'] ?? KUBERNETES_VERSION;

const [MAJOR, MINOR] = BUILT_VERSION.slice(1).split('.');
const SOURCES = join(process.cwd(), 'e2e/tools/record/go');
const CACHE = join(homedir(), '.cache', 'kubarium', `kubernetes-${BUILT_VERSION}`);

const CILIUM_VERSION = 'v1.20.6';

/** Programs that are packages of Kubernetes, of its dependencies or of Cilium. */
const PUBLISHED = {
  'e2e.test': 'k8s.io/kubernetes/test/e2e',
  ginkgo: 'github.com/onsi/ginkgo/v2/ginkgo',
  'cilium.test': 'github.com/cilium/cilium/pkg/loadbalancer/tests',
};

/** A published program, or a folder of `e2e/tools/record/go`. One named `.test` is built from tests. */
export type Program =
  | keyof typeof PUBLISHED
  | 'etcd'
  | 'kube-apiserver'
  | 'kube-controller-manager'
  | 'kube-scheduler'
  | 'kubectl'
  | 'kubelet'
  | 'scheduler-tables'
  | 'proxy-rules'
  | 'gateway.test';

/** Returns the path of a program that `buildProgram` has built. */
export const programPath = (program: Program): string => join(CACHE, 'bin', program);

function go(cwd: string, ...args: string[]): string {
  return execFileSync('go', args, { cwd, encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] });
}

/** Kubernetes refers to its staging modules by folder; a module that imports it names their releases. */
function kubernetesModule(): string {
  const listed = go(CACHE, 'list', '-m', '-json', `k8s.io/kubernetes@${BUILT_VERSION}`);
  const text = readFileSync((JSON.parse(listed) as { GoMod: string }).GoMod, 'utf8');
  const release = BUILT_VERSION.replace(/^v1/, 'v0');
  const staged = [...text.matchAll(/(\S+) => \.\/staging\//g)].map((m) => m[1]);
  return [
    /^go \S+/m.exec(text)![0],
    `require k8s.io/kubernetes ${BUILT_VERSION}`,
    ...staged.map((module) => `replace ${module} => ${module} ${release}`),
  ].join('\n');
}

/** The suite refers to Gateway API's own module by folder too. */
const GATEWAY_MODULE = `require sigs.k8s.io/gateway-api/conformance ${GATEWAY_VERSION}
replace sigs.k8s.io/gateway-api => sigs.k8s.io/gateway-api ${GATEWAY_VERSION}`;

/** The programs that are not built with Kubernetes' module: their folder, and what it requires. */
const OWN_MODULES: Partial<Record<Program, readonly [string, string]>> = {
  'gateway.test': [`gateway-${GATEWAY_VERSION}`, GATEWAY_MODULE],
  'cilium.test': [`cilium-${CILIUM_VERSION}`, `require github.com/cilium/cilium ${CILIUM_VERSION}`],
};

/** Returns the folder of the Go module that builds a program; `go.mod` follows from the versions. */
function moduleFor(program: Program): string {
  const [name, needs] = OWN_MODULES[program] ?? ['module'];
  const folder = join(CACHE, name);
  mkdirSync(folder, { recursive: true });
  if (existsSync(join(folder, 'go.mod'))) return folder;
  writeFileSync(join(folder, 'go.mod'), `module record\n${needs ?? kubernetesModule()}\n`);
  return folder;
}

function versionFlags(): string {
  const values = {
    gitVersion: BUILT_VERSION,
    gitMajor: MAJOR,
    gitMinor: MINOR,
    gitTreeState: 'clean',
  };
  return Object.entries(values)
    .map(([name, value]) => `-X k8s.io/component-base/version.${name}=${value}`)
    .join(' ');
}

/** Builds a program from its Go modules. Go's cache makes a repeated build short. */
export function buildProgram(program: Program): void {
  const module = moduleFor(program);
  const folder = program.replace(/\.test$/, '');
  const published = (PUBLISHED as Record<string, string | undefined>)[program];
  if (published === undefined) {
    rmSync(join(module, folder), { recursive: true, force: true });
    cpSync(join(SOURCES, folder), join(module, folder), { recursive: true });
  }
  const verb = folder === program ? ['build'] : ['test', '-c', '-vet=off'];
  const flags = ['-mod=mod', '-ldflags', `-s -w ${versionFlags()}`, '-o', programPath(program)];
  go(module, ...verb, `-tags=kubernetes${MAJOR}.${MINOR}`, ...flags, published ?? `./${folder}`);
}
