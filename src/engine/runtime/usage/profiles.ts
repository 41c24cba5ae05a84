import { milliValue, quantityValue } from '../../api/quantity.ts';
import { MS, SECOND } from '../../sim/time.ts';
import { imageOf } from '../images/imageOf.ts';
import type { NewContainer } from '../Cri.ts';
import { descriptionOf } from '../descriptionOf.ts';
import { durationUs } from '../fakes.ts';

/** The resources that a program uses by itself. */
export interface UsageProfile {
  readonly idleCores: number;
  readonly idleBytes: number;
  /** With a lower memory limit the program cannot start. */
  readonly neededBytes: number;
  /** Bytes per second. */
  readonly growth: number;
  /** The estimated CPU time of its start; 0 when the start is described. */
  readonly startUs: number;
  readonly requestUs: number;
  /** `requestUs` is described or measured. */
  readonly isCostKnown: boolean;
  /** Requests on which it works at the same time. */
  readonly threads: number;
}

const MI = 1024 * 1024;

/** The Pod annotation with the CPU time of one request; with `.CONTAINER` for one container. */
const COST_ANNOTATION = 'kubarium/cpu-per-request';

type Row = readonly [milli: number, mi: number, neededMi: number, startMs: number, ms: number];

/** Keys are names of images or of their programs. Model-written estimates, not measurements. */
const ROWS: Readonly<Record<string, Row>> = {
  'sh bash pause stress': [0, 0.5, 0, 5, 0.2],
  nginx: [0, 4, 0, 40, 0.2],
  'httpd httpd-foreground': [0.1, 7, 0, 50, 0.3],
  'hpa-example': [0.1, 10, 0, 80, 20],
  'wordpress apache2-foreground': [0.1, 30, 0, 200, 5],
  'node npm python python3 ruby': [0.2, 20, 8, 300, 0.8],
  'tomcat java': [2, 110, 40, 3000, 0.8],
  'redis-server memcached': [2, 4, 0, 20, 0.1],
  postgres: [1, 30, 10, 800, 0.5],
  mysqld: [5, 380, 150, 5000, 0.5],
  'mariadbd mongod rabbitmq': [4, 120, 60, 2000, 0.5],
  'cassandra elasticsearch jenkins': [15, 700, 300, 20_000, 0.8],
  'coredns kube-proxy ebpf-agent overlay-cni metrics-server gateway-controller gateway-proxy': [
    2, 16, 0, 100, 0.2,
  ],
  'nginx-ingress-controller': [2, 70, 0, 500, 0.3],
  etcd: [20, 45, 0, 500, 0.2],
  'kube-apiserver': [45, 250, 0, 0, 0],
  'kube-controller-manager': [12, 50, 0, 0, 0],
  'kube-scheduler': [6, 22, 0, 0, 0],
};
const OTHER: Row = [0.2, 8, 0, 30, 0.2];

/** The page of this image is a published loop, which took 22 ms in PHP 8.2. */
const MEASURED = 'hpa-example';

/** Programs that handle all requests in one event loop. */
const SINGLE_THREADED = /^(?:\S*\/)?(?:node|npm|redis-server)$/;
/** The thread pool of any other server. */
const THREADS = 128;

const BY_NAME = new Map(
  Object.entries(ROWS).flatMap(([names, row]) => names.split(' ').map((name) => [name, row])),
);

/** Returns the profile of a program. */
export function programProfile(name: string): UsageProfile {
  const [milli, mi, neededMi, startMs, ms] = BY_NAME.get(name) ?? OTHER;
  return {
    idleCores: milli / 1000,
    idleBytes: mi * MI,
    neededBytes: neededMi * MI,
    startUs: startMs * MS,
    requestUs: ms * MS,
    growth: 0,
    isCostKnown: name === MEASURED,
    threads: SINGLE_THREADED.test(name) ? 1 : THREADS,
  };
}

/** A container whose command does not name the image's program is assumed to run a shell. */
export function programOf({
  image,
  command,
  args,
}: Pick<NewContainer, 'image' | 'command' | 'args'>): string {
  const { repository, main, base } = imageOf(image);
  const line = [...command, ...args].join(' ');
  const isShell = /^(\S*\/)?(sh|bash|sleep|tail)( |$)/.test(line);
  if (isShell && base !== 'unknown' && !line.includes(main)) return 'sh';
  const name = repository.slice(repository.lastIndexOf('/') + 1);
  return BY_NAME.has(name) ? name : main;
}

/** A shorter start is not worth describing. */
const NOTABLE_START_US = 200 * MS;

/** Returns the estimated CPU time of an image's start in seconds; undefined if it is short or unknown. */
export function startEstimate(
  image: string,
  command: readonly string[] = [],
  args: readonly string[] = [],
): number | undefined {
  const { startUs } = programProfile(programOf({ image, command, args }));
  return startUs < NOTABLE_START_US ? undefined : startUs / SECOND;
}

function describedProfile(spec: NewContainer): Partial<UsageProfile> {
  const { start, cpu, threads, memory, grow } = descriptionOf(spec);
  return {
    ...(start !== undefined && { startUs: 0 }),
    ...(cpu !== undefined && { requestUs: Math.round(cpu * SECOND), isCostKnown: true }),
    ...(threads !== undefined && { threads }),
    ...(memory !== undefined && { idleBytes: memory, neededBytes: memory }),
    ...(grow !== undefined && { growth: grow }),
  };
}

const profiles = new WeakMap<NewContainer, UsageProfile>();

/** Returns the profile of a container, with the values that its description and its Pod's annotations set. */
export function containerProfile(spec: NewContainer): UsageProfile {
  const known = profiles.get(spec);
  if (known) return known;
  const own = (key: string): string | undefined => spec.annotations[`${key}.${spec.name}`];
  const cost = own(COST_ANNOTATION) ?? spec.annotations[COST_ANNOTATION];
  const [cpu, memory] = [own('fake/cpu'), own('fake/memory')];
  const profile = {
    ...programProfile(programOf(spec)),
    ...(SINGLE_THREADED.test(spec.command[0] ?? '') && { threads: 1 }),
    ...describedProfile(spec),
    ...(cost &&
      /^\d{1,6}(\.\d+)?(us|ms|s)$/.test(cost) && {
        requestUs: durationUs(cost),
        isCostKnown: true,
      }),
    ...(cpu && { idleCores: Math.max(0, milliValue(cpu)) / 1000, startUs: 0 }),
    ...(memory && { idleBytes: Math.max(0, quantityValue(memory)), neededBytes: 0 }),
  };
  profiles.set(spec, profile);
  return profile;
}
