import { describe, expect, it } from 'vitest';
import type { Ingress } from '../../api/networking/ingress/fields.ts';
import { routeOf } from './routeOf.ts';

type PathType = 'Exact' | 'Prefix' | 'ImplementationSpecific';

function backend(name: string) {
  return { service: { name, port: { number: 80 } } };
}

/** An Ingress of rules `[host, pathType, path]`; a backend is named after its path. */
function ingress(
  rules: readonly (readonly [string, PathType, string])[],
  defaultBackend?: string,
): Ingress {
  return {
    metadata: { name: 'i', namespace: 'default' },
    spec: {
      ...(defaultBackend === undefined ? {} : { defaultBackend: backend(defaultBackend) }),
      rules: rules.map(([host, pathType, path]) => ({
        ...(host === '' ? {} : { host }),
        http: { paths: [{ path, pathType, backend: backend(`${pathType} ${path}`) }] },
      })),
    },
  };
}

function to(all: readonly Ingress[], host: string, path: string): string | undefined {
  return routeOf(all, host, path)?.backend.service?.name;
}

/** Path type, rule paths, request path, expected match; from the documentation's table. */
const PATHS: readonly (readonly [PathType, string, string, string | undefined])[] = [
  ['Prefix', '/', '/anything/at/all', '/'],
  ['Exact', '/foo', '/foo', '/foo'],
  ['Exact', '/foo', '/bar', undefined],
  ['Exact', '/foo', '/foo/', undefined],
  ['Exact', '/foo/', '/foo', undefined],
  ['Prefix', '/foo', '/foo', '/foo'],
  ['Prefix', '/foo', '/foo/', '/foo'],
  ['Prefix', '/foo/', '/foo', '/foo/'],
  ['Prefix', '/foo/', '/foo/', '/foo/'],
  ['Prefix', '/aaa/bb', '/aaa/bbb', undefined],
  ['Prefix', '/aaa/bbb', '/aaa/bbb', '/aaa/bbb'],
  ['Prefix', '/aaa/bbb/', '/aaa/bbb', '/aaa/bbb/'],
  ['Prefix', '/aaa/bbb', '/aaa/bbb/', '/aaa/bbb'],
  ['Prefix', '/aaa/bbb', '/aaa/bbb/ccc', '/aaa/bbb'],
  ['Prefix', '/aaa/bbb', '/aaa/bbbxyz', undefined],
  ['Prefix', '/ /aaa', '/aaa/ccc', '/aaa'],
  ['Prefix', '/ /aaa /aaa/bbb', '/aaa/bbb', '/aaa/bbb'],
  ['Prefix', '/ /aaa /aaa/bbb', '/ccc', '/'],
  ['Prefix', '/aaa', '/ccc', undefined],
  ['ImplementationSpecific', '/foo', '/foobar?x=1', '/foo'],
];

describe('rules of Ingresses', () => {
  it.each(PATHS)('[AD13] %s %s: a request for %s goes to %s', (type, paths, asked, expected) => {
    const all = [ingress(paths.split(' ').map((p) => ['', type, p] as const))];
    expect(to(all, 'x', asked)).toBe(expected && `${type} ${expected}`);
  });

  it('[AD13] of equally long paths the Exact one wins', () => {
    const all = [
      ingress([
        ['', 'Prefix', '/foo'],
        ['', 'Exact', '/foo'],
      ]),
    ];
    expect(to(all, 'x', '/foo')).toBe('Exact /foo');
    expect(to(all, 'x', '/foo/bar')).toBe('Prefix /foo');
  });

  it('[AD14] the host chooses the rules: itself, then a wildcard of one label, then none', () => {
    const all = [
      ingress([
        ['a.example.com', 'Prefix', '/a'],
        ['*.example.com', 'Prefix', '/w'],
        ['', 'Prefix', '/any'],
      ]),
    ];
    expect(to(all, 'A.example.com:8080', '/a')).toBe('Prefix /a');
    expect(to(all, 'a.example.com', '/w')).toBeUndefined();
    expect(to(all, 'b.example.com', '/w')).toBe('Prefix /w');
    expect(to(all, 'c.b.example.com', '/w')).toBeUndefined();
    expect(to(all, 'example.com', '/any')).toBe('Prefix /any');
  });

  it('[AD15] what matches no path goes to the default backend of the same rules', () => {
    const all = [
      ingress([['a.example.com', 'Prefix', '/a']], 'own'),
      { ...ingress([], 'everybody'), metadata: { name: 'd', namespace: 'default' } },
    ];
    expect(to(all, 'a.example.com', '/b')).toBe('own');
    expect(to(all, 'other', '/b')).toBe('everybody');
  });
});
