import { fromBytes } from '../../engine/go/bytes.ts';
import { applyText } from '../kubectl/apply/applyText.ts';
import { goDuration } from '../../engine/go/duration.ts';
import { notText } from '../../engine/kubectl/manifest/decodeFile.ts';
import { decodeManifest } from '../../engine/kubectl/manifest/decodeManifest.ts';
import type { AppCall } from '../../protocol/application.ts';
import type { Finding } from '../../protocol/problems.ts';
import { runLine } from '../terminal/runLine.ts';
import { QUESTIONS } from '../../worker/questions.ts';
import { Refusal } from '../../worker/run/Refusal.ts';
import { restoredRun } from '../../worker/run/restoredRun.ts';
import type * as api from './api.ts';
import { openWatch, sendRequest } from './apiCalls.ts';
import { bootDriver } from './bootDriver.ts';
import { changedBehaviorText } from './changedBehaviorText.ts';
import { createShell, withTimeout } from './createShell.ts';
import type { Driver } from './Driver.ts';
import type { AppliedObject } from '../kubectl/apply/applyText.ts';

function microseconds(duration: api.Duration): number {
  const us = typeof duration === 'string' ? goDuration(duration) : duration * 1000;
  if (us !== undefined && us >= 0 && Number.isFinite(us)) return Math.round(us);
  throw new Refusal('BadArgument', `not a duration: "${duration}"; write 30s, 5m or milliseconds`);
}

function manifestText(manifest: unknown): string {
  if (typeof manifest === 'string') return manifest;
  if (manifest instanceof Uint8Array) {
    const decoded = decodeManifest(fromBytes(manifest));
    if ('text' in decoded) return decoded.text;
    throw new Refusal('BadArgument', notText('manifest', decoded));
  }
  return [manifest]
    .flat()
    .map((o) => `---\n${JSON.stringify(o ?? null)}\n`)
    .join('');
}

async function apply(
  driver: Driver,
  manifest: unknown,
  namespace: string,
): Promise<readonly api.ApplyResult[]> {
  const applied = await applyText(manifestText(manifest), driver, { namespace });
  if (applied.length === 0) throw new Refusal('BadArgument', 'no objects passed to apply');
  return applied.map(applyResult);
}

/** Returns the part of a result that the package exports. */
export function applyResult({
  key,
  verb,
  code,
  message,
  line,
  problems,
  warnings,
}: AppliedObject): api.ApplyResult {
  return { key, verb, status: code, message, line: problems[0]?.line ?? line, warnings };
}

function clusterOf(driver: Driver): api.Cluster {
  const shell = createShell(driver);
  return {
    apply: async (manifest, { namespace = shell.config.namespace } = {}) => ({
      results: await apply(driver, manifest, namespace),
    }),
    async kubectl(line, { timeout = '1h' } = {}) {
      if (typeof line !== 'string')
        throw new Refusal('BadArgument', 'the command line must be a text');
      const us = microseconds(timeout);
      return runLine(line, shell, (io, run) => withTimeout(driver, us, io, run));
    },
    request: (request) => sendRequest(driver, request),
    watch: (path, listener) => openWatch(driver, path, listener),
    async advance(duration) {
      await driver.sleep(microseconds(duration));
      return driver.now() / 1000;
    },
    now: async () => driver.now() / 1000,
    async fault(fault) {
      if (typeof fault?.target !== 'string')
        throw new Refusal('BadArgument', 'a fault needs a kind and a target');
      driver.command({ do: 'fault', fault });
    },
    async describeImage(image, description) {
      driver.command({ do: 'describeImage', image, description });
    },
    snapshot: async () => QUESTIONS.snapshot(driver.run),
    async restore(bytes) {
      const { run, changed } = restoredRun(bytes);
      driver.replace(run);
      if (changed) process.emitWarning(changedBehaviorText(changed));
    },
    hash: async () => QUESTIONS.hash(driver.run),
    problems: async () => QUESTIONS.plainProblems(driver.run, { skipped: driver.skipped.all }),
  };
}

/** A cluster, with its results, problems and calls in the detail that the package does not export. */
export interface OpenedCluster {
  readonly cluster: api.Cluster;
  readonly apply: (text: string, namespace: string) => Promise<readonly AppliedObject[]>;
  readonly findings: () => readonly Finding[];
  readonly calls: () => readonly AppCall[];
}

export function openCluster(options: Parameters<typeof bootDriver>[0] = {}): OpenedCluster {
  const driver = bootDriver(options);
  return {
    cluster: clusterOf(driver),
    apply: (text, namespace) => applyText(text, driver, { namespace }),
    findings: () => QUESTIONS.problems(driver.run),
    calls: () => QUESTIONS.application(driver.run, {}).facts?.calls ?? [],
  };
}
