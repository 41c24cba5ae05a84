import { describe, expect, it } from 'vitest';
import type { Screen } from '../screen/Screen.ts';
import { linkParameters } from '../screen/screenCodec.ts';
import { FIRST_SCREEN } from '../screen/screenFields.ts';
import { parseLink } from './parseLink.ts';
import { isScripted, screenOfUrl, withoutScreen, withScreen } from './screenUrl.ts';

const urlOf = (text: string) => new URL(text, 'http://host/');
const look = (text: string) => ({
  view: 'cluster',
  ...screenOfUrl(urlOf(text)),
  scripted: isScripted(urlOf(text)),
});
const parametersFor = (fields: Partial<Screen>) => linkParameters({ ...FIRST_SCREEN, ...fields });

describe('the screen of a released URL', () => {
  it.each([
    '',
    '?lang=ko&theme=dark',
    '?embed=map',
    '?lesson=raft&course=week1',
    '?exam=105',
    '#lesson=1.abc',
    '?view=cluster',
    '?utm_source=blog',
  ])('"%s" leaves Details to the visitor', (text) => {
    expect(look(text)).toEqual({ details: undefined, view: 'cluster', scripted: false });
  });

  it('does not take a link to a chapter for that of a script', () => {
    expect(look('?panel=lessons').scripted).toBe(true);
    expect(look('?panel=lessons&chapter=why').scripted).toBe(false);
  });

  it.each([
    '?seed=1',
    '?scenario=small',
    '?paused=0',
    '?pace=story',
    '?panel=terminal',
    '?live=token',
    '?embed=map&start=click',
    '?mode=ipvs',
    '#template=job&wait=1s',
    '#select=Node/cp-1',
    '#Node/cp-1',
    '#run=1.abc',
    '?seed=1&details=1',
    '?seed=1&details=yes',
  ])('"%s" opens as scripts expect', (text) => {
    expect(look(text)).toMatchObject({ details: true, scripted: true });
  });

  it('is chosen outright by details=', () => {
    expect(look('?seed=1&details=0#wait=1s')).toMatchObject({ details: false, scripted: false });
    expect(look('?details=1')).toMatchObject({ details: true, scripted: false });
  });

  it('opens the view Application for its block and for show=', () => {
    const views = ['?embed=application', '?show=matrix', '?embed=map,application'];
    expect(views.map((text) => look(text).view)).toEqual(['application', 'application', 'cluster']);
    const written = parametersFor({
      details: false,
      view: 'application',
      show: 'pod',
      subject: 'Pod/a/web-1',
    });
    expect(look(`?${new URLSearchParams(written)}`).subject).toBe('Pod/a/web-1');
  });

  it.each([
    ['traffic', 'network', 'network'],
    ['cluster', 'network', undefined],
    ['traffic', 'service', undefined],
  ] as const)('of a link to the view %s with the leg %s has leg=%s', (view, open, leg) => {
    const query = new URLSearchParams(parametersFor({ view, leg: open }));
    expect(look(`?${query}`).leg).toBe(leg);
  });

  it.each([true, false])('is carried by a written link, with Details %s', (details) => {
    const query = new URLSearchParams(parametersFor({ details, view: 'cluster' }));
    expect(look(`?${query}#run=1.abc`)).toMatchObject({ details, view: 'cluster' });
  });
});

describe('writing a screen', () => {
  it.each<[string, Partial<Screen>, string]>([
    ['', FIRST_SCREEN, ''],
    ['', { panel: 'terminal', details: false }, '?panel=terminal&details=0'],
    ['', { select: 'Node/a', details: false }, '?details=0#Node/a'],
    ['?show=matrix', { view: 'cluster' }, '?show=matrix&view=cluster'],
    ['?lecture=own:a&step=b', FIRST_SCREEN, '?lecture=own:a&step=b'],
    ['?seed=2#do=a+b&panel=rules', { panel: '', tab: 'race' }, '?seed=2&tab=race#do=a+b'],
    ['?select=Node/a#wait=1s', { select: 'Node/b' }, '#wait=1s&select=Node/b'],
    ['#run=1.abc', { select: '' }, '#run=1.abc'],
  ])('changes no more of "%s" than it must (%#)', (from, fields, expected) => {
    expect(withScreen(urlOf(from), fields).href).toBe(urlOf(expected).href);
  });

  it('can be undone, for a link to a lesson', () => {
    expect(withoutScreen(urlOf('?panel=lessons&section=exam&details=0&lesson=a')).search).toBe(
      '?details=0&lesson=a',
    );
  });
});

it.each([
  'services=30001',
  'services=-1',
  'services=1e3',
  'moment=now',
  'why=web',
  'rollout=web',
  'cell=a',
  'access=get',
  'scene=nothing',
  'rules=yes',
])('%s is reported and ignored', (parameter) => {
  const url = urlOf(`?view=traffic&${parameter}`);
  expect(screenOfUrl(url)).toEqual({ view: 'traffic' });
  expect(parseLink(url).problems.map(({ name, value }) => `${name}=${value}`)).toEqual([parameter]);
});
