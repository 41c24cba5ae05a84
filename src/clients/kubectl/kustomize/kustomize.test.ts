import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import type { Answer } from '../../../tooling/testing/kustomize/Overlay.ts';
import {
  comparable,
  ownAnswer,
  RECORDINGS,
  writtenOverlays,
} from '../../../tooling/testing/kustomize/Overlay.ts';
import { randomOverlay } from '../../../tooling/testing/kustomize/randomOverlay.ts';

const recorded = JSON.parse(
  gunzipSync(readFileSync(join(RECORDINGS, 'answers.json.gz'))).toString(),
) as Record<string, Answer>;

const MAP = '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: "b: c"}}';

function refusal(kustomization: string, files = {}): string {
  const all = { 'a.yaml': MAP, 'kustomization.yaml': kustomization, ...files };
  const { out, err } = ownAnswer({ name: '', files: all });
  expect(out).toBe('');
  return err;
}

describe('[KC40] a build answers as the real kubectl did', () => {
  it.each(writtenOverlays().map((o) => [o.name, o] as const))('%s', (name, overlay) => {
    expect(comparable(ownAnswer(overlay))).toEqual(comparable(recorded[name]!));
  });

  it.each(Object.keys(recorded).filter((name) => name.startsWith('seed ')))('%s', (name) => {
    const overlay = randomOverlay(Number(name.slice('seed '.length)));
    expect(comparable(ownAnswer(overlay))).toEqual(comparable(recorded[name]!));
  });
});

describe('[KC41] what is not modelled is refused by name', () => {
  const replacing = (source: string, path: string): string =>
    `{source: {name: a, fieldPath: ${source}}, targets: [{select: {}, fieldPaths: [${path}], options: {create: true}}]}`;

  it.each([
    [
      'resources: [https://example.com/a.yaml]',
      'https://example.com/a.yaml: kustomize downloads nothing',
    ],
    [
      'components: [github.com/a/b/c?ref=v1]',
      'github.com/a/b/c?ref=v1: kustomize downloads nothing',
    ],
    ['bases: ["git@example.com:a/b"]', 'git@example.com:a/b: kustomize downloads nothing'],
    ['helmCharts: [{name: a}]', 'the field "helmCharts"'],
    ['openapi: {path: a.json}', 'the field "openapi"'],
    ['crds: [a.json]', 'the field "crds"'],
    ['validators: [a.yaml]', 'the field "validators"'],
    ['buildMetadata: [originAnnotations]', 'the field "buildMetadata"'],
    [
      'generators: ["{apiVersion: builtin, kind: HelmChartInflationGenerator, metadata: {name: a}}"]',
      'the built-in plugin HelmChartInflationGenerator',
    ],
    [
      `resources: [a.yaml]\nreplacements: [${replacing('kind', 'data.a.b')}]`,
      'a replacement of "b" inside a string of YAML',
    ],
  ])('%s', (kustomization, what) => {
    expect(refusal(kustomization)).toContain(`error: not modelled: ${what}`);
  });

  it('stops objects that double with each step', () => {
    const steps = Array.from({ length: 40 }, (_, i) => i);
    const copies = steps.map((i) => ({ op: 'copy', from: '/data', path: `/data/k${i}` }));
    const patch = `patches: [{target: {}, patch: '${JSON.stringify(copies)}'}]`;
    const replacements = `replacements: [${steps.map((i) => replacing('data', `data.k${i}`)).join()}]`;
    const large = { 'a.yaml': MAP.replace('b: c', 'b'.repeat(100_000)) };
    for (const doubling of [patch, replacements])
      expect(refusal(`resources: [a.yaml]\n${doubling}`, large)).toContain('more than 10 MB');
  });

  it('stops bases that double with each level', () => {
    const levels = Array.from({ length: 30 }, (_, i) => [
      `d${i}/kustomization.yaml`,
      i < 29 ? `resources: [../d${i + 1}, ../d${i + 1}]` : 'resources: []',
    ]);
    expect(refusal('resources: [d0]', Object.fromEntries(levels))).toContain('1000 directories');
  });
});
