import { describe, expect, it } from 'vitest';
import type { Reply, Stream } from '../protocol/messages.ts';
import { scenarioConfig } from '../course/scenarios/scenarios.ts';
import { HostPage, POD, PODS } from '../tooling/testing/HostPage.ts';

const SECOND = 1_000_000;

/** Returns the replies to a request that was sent without waiting. */
function replies(page: HostPage, id: number): readonly Reply[] {
  return page.messages.filter((m): m is Reply => m.type === 'reply' && m.id === id);
}

function steps(page: HostPage, id: number): readonly Stream['step'][] {
  return page.messages.flatMap((m) => (m.type === 'stream' && m.id === id ? [m.step] : []));
}

function framesOf(page: HostPage): number {
  return page.messages.filter((m) => m.type === 'frame').length;
}

/** A cluster that has run for a minute, with a Pod from the fortieth second on. */
function lived(): { page: HostPage; start: number } {
  const page = new HostPage();
  const start = page.order({ ask: 'now' }) * 1000;
  page.order({ ask: 'advance', us: 40 * SECOND });
  page.call('POST', PODS, POD);
  page.order({ ask: 'advance', us: 20 * SECOND });
  page.frames();
  page.lookMs = 1;
  return { page, start };
}

describe('the flow to the page', () => {
  it('[WO31] sends one frame at a time, and merges what changes until it is drawn', () => {
    const page = new HostPage();
    page.frames();
    const first = framesOf(page);
    page.order({ ask: 'advance', us: SECOND });
    expect(page.host.frame()).toBe(true);
    page.call('POST', PODS, POD);
    for (let i = 0; i < 5; i++) {
      page.order({ ask: 'advance', us: SECOND });
      expect(page.host.frame()).toBe(false);
    }
    expect(framesOf(page)).toBe(first + 1);
    const next = page.frames().at(-1)!;
    expect(framesOf(page)).toBe(first + 2);
    expect(next.now / 1000).toBe(page.order({ ask: 'now' }));
    expect(next.pods.filter((p) => p.name === 'ubuntu')).toHaveLength(1);
  });

  it('[WO31] leaves the processor to a page that is late with a frame', () => {
    const page = new HostPage('small', false);
    page.lookMs = 1;
    page.send({ type: 'play', pace: 'max' });
    page.frames();
    expect(page.host.rest).toBe(0);
    page.slices(1);
    page.host.frame();
    page.slices(10);
    const rest = page.host.rest;
    expect(rest).toBeGreaterThan(0);
    page.slices(20);
    expect(page.host.rest).toBeGreaterThan(rest);
    page.send({ type: 'drawn' });
    expect(page.host.rest).toBe(0);
  });

  it('[WO32] answers from the chosen moment only, never from one on the way', () => {
    const { page, start } = lived();
    const to = start + 50 * SECOND;
    page.send({ type: 'call', id: 900, method: 'GET', path: PODS });
    page.send({ type: 'order', id: 901, order: { ask: 'seek', at: to } });
    expect(replies(page, 900)[0]).toMatchObject({ code: 0, body: 'the clock went elsewhere' });
    page.send({ type: 'call', id: 902, method: 'GET', path: PODS, run: true });
    page.send({ type: 'open', id: 903, path: PODS, query: { watch: 'true' } });
    page.send({ type: 'order', id: 904, order: { ask: 'now' } });
    const done = () => page.messages.some((m) => m.type === 'done' && m.id === 901);
    while (!done()) {
      expect(replies(page, 902)).toHaveLength(0);
      expect(page.messages.some((m) => m.type === 'done' && m.id === 904)).toBe(false);
      page.slices(1);
    }
    page.slices(20);
    const now = page.messages.find((m) => m.type === 'done' && m.id === 904);
    expect(now).toMatchObject({ value: to / 1000 });
    const [reply] = replies(page, 902);
    expect(reply!.at).toBeGreaterThanOrEqual(to);
    expect(reply!.at).toBeLessThan(to + SECOND);
    expect((reply!.body as { items: unknown[] }).items).toHaveLength(1);
    expect(steps(page, 903).map((s) => s.step)).toContain('opened');
  });

  it('[WO32] a stopped way ends where the clock is, and what waited is answered there', () => {
    const { page, start } = lived();
    page.send({ type: 'order', id: 901, order: { ask: 'seek', at: start + 55 * SECOND } });
    page.send({ type: 'order', id: 902, order: { ask: 'now' } });
    page.slices(1);
    page.send({ type: 'pause' });
    const now = page.messages.find((m) => m.type === 'done' && m.id === 902);
    expect(now).toBeDefined();
    expect(page.messages.some((m) => m.type === 'done' && m.id === 901)).toBe(true);
    page.slices(20);
    expect(page.order({ ask: 'now' })).toBe((now as { value: number }).value);
  });

  it('[WO32] reports how far a long way has come', () => {
    const { page, start } = lived();
    const to = start + 59 * SECOND;
    page.send({ type: 'order', id: 901, order: { ask: 'seek', at: to } });
    const seen: number[] = [];
    for (;;) {
      page.slices(1);
      page.host.frame();
      page.send({ type: 'drawn' });
      const last = page.messages.at(-1);
      if (last?.type === 'progress') {
        expect(last.until).toBe(to);
        seen.push(last.now);
      }
      if (page.messages.some((m) => m.type === 'done' && m.id === 901)) break;
    }
    expect(seen.length).toBeGreaterThan(1);
    expect(seen).toEqual([...seen].sort((x, y) => x - y));
    expect(page.frames().findLast((f) => f.base)!.now).toBe(to);
  });

  it('[WO32] another cluster answers what waited for a moment of the old one as left', () => {
    const { page, start } = lived();
    page.send({ type: 'order', id: 901, order: { ask: 'seek', at: start + 59 * SECOND } });
    page.send({ type: 'call', id: 902, method: 'DELETE', path: `${PODS}/ubuntu` });
    page.order({ ask: 'start', config: scenarioConfig('small', 1), paused: true });
    expect(replies(page, 902)[0]).toMatchObject({ code: 0 });
  });
});
