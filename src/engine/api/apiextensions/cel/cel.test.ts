import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Cluster } from '../../../Cluster.ts';
import { SECOND } from '../../../sim/time.ts';
import { hexText } from './bytes.ts';
import { CelError } from './CelError.ts';
import { celOf } from './celOf.ts';
import { readType } from './CelType.ts';
import type { CelMap, CelValue } from './CelValue.ts';
import {
  CelDuration,
  CelOpaque,
  CelOptional,
  CelTimestamp,
  CelTypeValue,
  CelUint,
} from './CelValue.ts';
import { compileCel } from './compileCel.ts';
import { evaluateCel } from './evaluateCel.ts';
import { durationText, timestampText } from './functions/times.ts';

/**
 * Recorded results of Kubernetes 1.36.3: of cel-go with the API server's libraries, and of the
 * server.
 */
const RECORDED = join(import.meta.dirname, '../../../../../e2e/recordings/golden/cel');

function read(name: string): unknown {
  return JSON.parse(readFileSync(join(RECORDED, `${name}.json`), 'utf8'));
}

interface Recorded {
  readonly expression: string;
  readonly types?: Readonly<Record<string, string>>;
  readonly values?: Readonly<Record<string, unknown>>;
  /** One of these four is set: compile errors, program error, evaluation error, result. */
  readonly mistakes?: string;
  readonly program?: string;
  readonly error?: string;
  readonly result?: string;
}

/** Formats a duration as the recordings write it: `1h30m0s`. */
function goDuration(d: CelDuration): string {
  const seconds = Number(durationText(d).slice(0, -1));
  const size = Math.abs(seconds);
  const [h, m] = [Math.floor(size / 3600), Math.floor(size / 60) % 60];
  const rest = Number((size % 60).toFixed(9));
  const minutes = h > 0 || m > 0 ? `${m}m` : '';
  return `${seconds < 0 ? '-' : ''}${h > 0 ? `${h}h` : ''}${minutes}${rest}s`;
}

/** Formats a value as the recordings write it. */
function shown(v: CelValue): string {
  if (typeof v === 'string') return JSON.stringify(v);
  if (typeof v === 'number') {
    const special = v === Infinity ? '+Inf' : v === -Infinity ? '-Inf' : String(v);
    return `double(${special})`;
  }
  if (typeof v !== 'object' || v === null) return String(v);
  if (v instanceof CelUint) return `${v.value}u`;
  if (v instanceof Uint8Array) return `bytes(${hexText(v)})`;
  if (v instanceof CelDuration) return `duration(${goDuration(v)})`;
  if (v instanceof CelTimestamp) return `timestamp(${timestampText(v)})`;
  if (v instanceof CelTypeValue) return `type(${v.name})`;
  if (v instanceof CelOptional)
    return v.value === undefined ? 'none' : `optional(${shown(v.value)})`;
  if (v instanceof CelOpaque) return v.type;
  if (Array.isArray(v)) return `[${(v as readonly CelValue[]).map(shown).join(', ')}]`;
  const pairs = [...(v as CelMap)].map(([k, x]) => `${shown(k)}: ${shown(x)}`);
  return `{${pairs.sort().join(', ')}}`;
}

function outcome(r: Recorded): Partial<Recorded> {
  const type = (t: string) => readType(t.replace(/^map\(/, 'map(string, '));
  const types = Object.entries(r.types ?? {}).map(([k, t]) => [k, type(t)] as const);
  const c = compileCel(r.expression, new Map(types));
  if ('mistake' in c) {
    const [what = '', ...rest] = c.mistake.split(' failed: ');
    const text = rest.join(' failed: ');
    return what === 'compilation' ? { mistakes: text } : { program: text };
  }
  expect(c.missing).toEqual([]);
  const values = Object.entries(r.values ?? {}).map(([k, v]) => [k, celOf(v)] as const);
  try {
    return { result: shown(evaluateCel(c.tree, new Map(values))) };
  } catch (error) {
    if (error instanceof CelError) return { error: error.message };
    throw error;
  }
}

test('[AS41] expressions come to what they do in Kubernetes, with its errors', () => {
  for (const r of read('expressions') as readonly Recorded[]) {
    const { types: _, values: __, ...expected } = r;
    expect({ expression: r.expression, ...outcome(r) }).toEqual(expected);
  }
});

interface RecordedRequest {
  readonly method: string;
  readonly path: string;
  readonly body?: unknown;
  /** How long to wait after it. */
  readonly seconds?: number;
  readonly code: number;
  readonly message?: string;
}

test('[AS28] [AS29] rules of definitions and policies refuse what they do in Kubernetes', () => {
  const c = new Cluster({ seed: 1, controlPlanes: 1, workers: 1 });
  c.boot();
  for (const { method, path, body, seconds = 0, code, message } of read(
    'requests',
  ) as readonly RecordedRequest[]) {
    const patch =
      method === 'PATCH' ? { 'content-type': 'application/merge-patch+json' } : undefined;
    const r = { method, path, ...(body ? { body } : {}), ...(patch ? { headers: patch } : {}) };
    const { response } = c.kubectl.ask(r);
    const status = response.body as { readonly message?: string } | undefined;
    const told = response.code >= 400 ? status?.message : undefined;
    expect({ body, code: response.code, message: told }).toEqual({ body, code, message });
    c.sim.runUntil(c.sim.now + seconds * SECOND);
  }
  expect(c.sim.faults).toEqual([]);
});

test('[AS41] what is not modelled is refused by its name when it is stored', () => {
  const c = new Cluster({ seed: 1, controlPlanes: 1, workers: 1 });
  c.boot();
  const path = '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies';
  const rule = {
    apiGroups: [''],
    apiVersions: ['v1'],
    operations: ['CREATE'],
    resources: ['pods'],
  };
  const matchConstraints = { resourceRules: [rule] };
  const zone = "timestamp('2026-01-01T00:00:00Z').getHours('Asia/Seoul') == 9";
  const spec = { matchConstraints, validations: [{ expression: zone }] };
  const body = { metadata: { name: 'a' }, spec };
  const { response } = c.kubectl.ask({ method: 'POST', path, body });
  expect(response).toMatchObject({
    code: 422,
    body: { message: expect.stringContaining('not modelled: time zone Asia/Seoul') },
  });
});

test('[AS41] no text makes the reader or the evaluation throw anything but its own errors', () => {
  const words =
    'a b 1 2.5 " \' ( ) [ ] { } . ? : , + - * / % < == && || ! in has all exists map x'.split(' ');
  const texts = fc.oneof(
    fc.string(),
    fc.array(fc.constantFrom(...words), { maxLength: 12 }).map((w) => w.join(' ')),
    fc.array(fc.constantFrom(...words), { maxLength: 12 }).map((w) => w.join('')),
  );
  const types = new Map([['a', readType('dyn')]]);
  fc.assert(
    fc.property(texts, (text) => {
      const c = compileCel(text, types);
      if ('mistake' in c || c.missing.length > 0) return;
      try {
        evaluateCel(c.tree, new Map([['a', celOf({ b: [1, 2] })]]));
      } catch (error) {
        if (!(error instanceof CelError)) throw error;
      }
    }),
    { numRuns: 3000, seed: 1 },
  );
});
