import { describe, expect, it } from 'vitest';
import { gatewayWith, objectsOf, routeWith } from '../../../../tooling/testing/gatewayObjects.ts';
import type { HTTPRoute, Listener, RouteMatch } from '../../../api/gateway/fields.ts';
import { PMap } from '../../../sim/PMap.ts';
import { Prng } from '../../../sim/Prng.ts';
import { applyChanges } from '../controller/ConfigServer.ts';
import { attachmentsOf } from './attachments.ts';
import { checkGateway } from './checkGateway.ts';
import { compileRules } from './compileRules.ts';
import { explainRouting } from './explainRouting.ts';
import { changedHeaders, filteredRequest, filteredResponse, redirectLocation } from './filters.ts';
import { routedRequest } from './matching.ts';
import type { ConfigEntries } from './ProxyConfig.ts';
import { gatewayEntry, ProxyConfig, routeEntries } from './ProxyConfig.ts';

const GATEWAY = 'default/web';

function configOf(routes: readonly HTTPRoute[], listeners: readonly Partial<Listener>[] = [{}]) {
  const gateway = gatewayWith(listeners);
  const objects = objectsOf(gateway);
  const entries: ConfigEntries = new PMap();
  applyChanges(entries, [
    gatewayEntry(GATEWAY, checkGateway(gateway, objects)),
    ...routes.flatMap((r) => routeEntries(r, attachmentsOf(r, objects), compileRules(r, objects))),
  ]);
  return new ProxyConfig(entries);
}

const prefix = (value: string) => ({ path: { type: 'PathPrefix', value } });
const exact = (value: string) => ({ path: { type: 'Exact', value } });
const pairs = (...names: string[]) => names.map((name) => ({ name, value: '1' }));

function route(name: string, match: Partial<RouteMatch>, hostnames: string[] = [], day = 2) {
  const rules = [{ matches: [{ ...prefix('/'), ...match }] }];
  return routeWith({ hostnames, rules }, { name, creationTimestamp: `2026-01-0${day}T00:00:00Z` });
}

describe('[AD44] a request', () => {
  const line = { path: '/a/b?p=1&q=1&q=2', headers: { Host: 'X.a.test:8080', H: '1', I: '1' } };

  it('goes to the match with the highest precedence, and each other one has its reason', () => {
    const ranked = [
      ['host', route('z', {}, ['x.a.test'])],
      ['host', route('y', {}, ['*.a.test'])],
      ['host', route('x', {}, ['*.test'])],
      ['exactPath', route('w', exact('/a/b'))],
      ['longerPrefix', route('v', prefix('/a/'))],
      ['method', route('u', { method: 'GET' })],
      ['moreHeaders', route('t', { headers: pairs('h', 'i') })],
      ['moreHeaders', route('s', { headers: pairs('I') })],
      ['moreQueryParams', route('r', { queryParams: pairs('q') })],
      ['olderRoute', route('q', {}, [], 1)],
      ['routeName', route('a', {})],
      ['earlierRule', routeWith({ rules: [{}, {}] }, { name: 'b' })],
    ] as const;
    ranked.forEach(([criterion, winner], i) => {
      const config = configOf(ranked.slice(i).map(([, r]) => r));
      const [first, second] = explainRouting(config, GATEWAY, 80, line).candidates;
      expect(first).toEqual({
        candidate: expect.objectContaining({
          route: `default/${winner.metadata!.name}`,
          rule: 0,
        }) as unknown,
      });
      expect(second!.lostBy).toBe(criterion);
    });
  });

  it.each([
    [route('r', {}, ['a.test']), { part: 'host' }],
    [route('r', {}, ['*.x.a.test']), { part: 'host' }],
    [route('r', prefix('/a/bc')), { part: 'path' }],
    [route('r', prefix('/A')), { part: 'path' }],
    [route('r', exact('/a/b/')), { part: 'path' }],
    [route('r', { method: 'POST' }), { part: 'method' }],
    [route('r', { headers: pairs('h', 'j') }), { part: 'header', name: 'j' }],
    [route('r', { queryParams: pairs('P') }), { part: 'query', name: 'P' }],
    [route('r', { queryParams: [{ name: 'q', value: '2' }] }), { part: 'query', name: 'q' }],
  ])('does not match route %#', (r, mismatch) => {
    const config = configOf([r]);
    expect(config.winner(GATEWAY, 'l0', routedRequest(line))).toBeUndefined();
    expect(explainRouting(config, GATEWAY, 80, line).candidates[0]!.mismatch).toEqual(mismatch);
  });

  it('goes to the most specific listener, and sees only its routes', () => {
    const listeners = [
      {},
      { hostname: '*.test' },
      { hostname: '*.a.test' },
      { hostname: 'b.test' },
      { port: 81 },
    ];
    const config = configOf([routeWith({}, {}, { sectionName: 'l0' })], listeners);
    const { listeners: all, candidates } = explainRouting(config, GATEWAY, 80, line);
    expect(all.map((l) => l.lost)).toEqual([
      'lessSpecific',
      'lessSpecific',
      undefined,
      'host',
      'port',
    ]);
    expect(candidates).toEqual([]);
  });

  it('finds by the index what a pass over all matches finds', () => {
    const prng = new Prng(1);
    const pick = <T>(...all: T[]): T => all[prng.int(all.length)]!;
    const path = () => pick('/', '/a', '/a/', '/ab', '/a/b', '/a/b/c');
    const routes = Array.from({ length: 40 }, (_, i) => {
      const tests = () => pairs(...pick([], ['h'], ['i'], ['i', 'h']));
      const match = {
        ...pick(exact, prefix)(path()),
        method: pick('GET', 'PUT', undefined),
        headers: tests(),
        queryParams: tests(),
      };
      return route(
        `r${i}`,
        match,
        pick([], ['a.test'], ['*.test'], ['*.a.test', 'b.test']),
        pick(1, 2),
      );
    });
    const config = configOf(routes);
    for (let i = 0; i < 200; i++) {
      const headers = {
        Host: pick('a.test', 'b.test', 'x.a.test', 'other'),
        H: pick('1', '2'),
        I: pick('1', '2'),
      };
      const asked = {
        path: path() + pick('', '?h=1', '?i=1&h=1'),
        method: pick('GET', 'PUT'),
        headers,
      };
      const { candidates } = explainRouting(config, GATEWAY, 80, asked);
      const first = candidates.find((c) => !c.mismatch)?.candidate;
      expect(config.winner(GATEWAY, 'l0', routedRequest(asked))).toBe(first);
    }
  });
});

describe('[AD45] filters', () => {
  it.each([
    ['/old/x?q=/old', '/old', '/new', '/new/x?q=/old'],
    ['/old/x', '/old', '/new/', '/new/x'],
    ['/old/', '/old', '/new', '/new/'],
    ['/old', '/old', '', '/'],
    ['/old/x', '/old', '/', '/x'],
    ['/x', '', '/new', '/new/x'],
  ])('rewrite %s with the prefix "%s" by "%s"', (path, matched, replacePrefixMatch, expected) => {
    const filters = [{ type: 'URLRewrite', urlRewrite: { path: { replacePrefixMatch } } }];
    expect(filteredRequest({ path, headers: {} }, filters, matched).path).toBe(expected);
  });

  it.each([
    [{}, 80, 'http://a.test/p?q'],
    [{ hostname: 'b.test' }, 8080, 'http://b.test:8080/p?q'],
    [{ scheme: 'https' }, 8080, 'https://a.test/p?q'],
    [{ scheme: 'https', port: 80 }, 80, 'https://a.test:80/p?q'],
    [{ port: 80, path: { replaceFullPath: '/n' } }, 8080, 'http://a.test/n?q'],
  ])('redirect by %j from the port %d', (redirect, port, expected) => {
    const origin = { scheme: 'http', host: 'a.test', port, prefix: '' };
    expect(redirectLocation(redirect, '/p?q', origin)).toBe(expected);
  });

  it('change headers whatever their case, also the name of the server', () => {
    const changes = { set: pairs('x-a'), add: pairs('x-b', 'x-d'), remove: ['x-c', 'server'] };
    const headers = { 'X-A': '0', 'X-B': '0', 'X-C': '0' };
    expect(changedHeaders(headers, changes)).toEqual({ 'X-A': '1', 'X-B': '0,1', 'X-D': '1' });
    const filters = [{ type: 'ResponseHeaderModifier', responseHeaderModifier: changes }];
    expect(filteredResponse({ status: 200, server: 'nginx', body: '' }, filters).server).toBe('');
  });
});

it('adds a cookie as a line of its own', () => {
  const add = [{ name: 'set-cookie', value: 'b=2' }];
  expect(changedHeaders({ 'Set-Cookie': 'a=1' }, { add })).toEqual({ 'Set-Cookie': 'a=1\nb=2' });
});
