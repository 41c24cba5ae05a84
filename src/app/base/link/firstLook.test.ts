import { describe, expect, it } from 'vitest';
import { setLeg } from '../stores/trafficTab.ts';
import { firstLook, lookParameters } from './firstLook.ts';

const look = (text: string) => firstLook(new URL(text, 'http://host/'));

describe('the first look of an address', () => {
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
    expect(look(text)).toEqual({ details: undefined, view: 'cluster', show: '', scripted: false });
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
    const written = lookParameters({ details: false, view: 'application', show: 'Pod/a/web-1' });
    expect(look(`?${new URLSearchParams(written)}`).show).toBe('Pod/a/web-1');
  });

  it.each([
    ['traffic', 'network', 'network'],
    ['cluster', 'network', undefined],
    ['traffic', 'service', undefined],
  ] as const)('of a link to the view %s with the leg %s has leg=%s', (view, open, leg) => {
    setLeg(open);
    const query = new URLSearchParams(lookParameters({ details: false, view }));
    expect(look(`?${query}`).leg).toBe(leg);
  });

  it.each([true, false])('is carried by a written link, with Details %s', (details) => {
    const query = new URLSearchParams(lookParameters({ details, view: 'cluster' }));
    expect(look(`?${query}#run=1.abc`)).toMatchObject({ details, view: 'cluster' });
  });
});
