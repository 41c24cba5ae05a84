import { beforeEach, describe, expect, it, vi } from 'vitest';
import { HandClock } from '../../../tooling/testing/HandClock.ts';
import type { Screen } from '../screen/Screen.ts';
import { FIELD_NAMES, FIRST_SCREEN } from '../screen/screenFields.ts';

/** The history of one browser tab. */
class FakeWindow extends EventTarget {
  readonly entries = [{ url: 'http://host/', state: null as unknown }];
  at = 0;
  refuses = false;
  readonly matchMedia = () => ({ matches: false });

  get location(): URL {
    return new URL(this.entries[this.at]!.url);
  }

  get history() {
    return {
      state: this.entries[this.at]!.state,
      pushState: (state: unknown, _: string, url: string) =>
        this.entries.splice(++this.at, Infinity, { url, state }),
      replaceState: (state: unknown, _: string, url: string) => {
        if (this.refuses) throw new Error('SecurityError');
        this.entries[this.at] = { url, state };
      },
    };
  }

  async go(steps: number, hasUAVisualTransition = false): Promise<void> {
    const { hash } = this.location;
    this.at += steps;
    const events = hash === this.location.hash ? ['popstate'] : ['popstate', 'hashchange'];
    for (const type of events)
      this.dispatchEvent(Object.assign(new Event(type), { hasUAVisualTransition }));
  }
}

async function openPage(addsEntries = true) {
  vi.resetModules();
  vi.unstubAllGlobals();
  const code = {
    ...(await import('./ScreenHistory.ts')),
    ...(await import('./screenUrl.ts')),
    ...(await import('./writeUrl.ts')),
    ...(await import('../screen/navigate.ts')),
    ...(await import('../screen/currentScreen.ts')),
    ...(await import('../stores/panelPlaces.ts')),
    ...(await import('../kit/pageClock.ts')),
  };
  const [window, clock] = [new FakeWindow(), new HandClock()];
  vi.stubGlobal('window', window);
  code.pageClock.inject(clock);
  const hidePage = vi.fn(async () => undefined);
  new code.ScreenHistory({
    addsEntries,
    openEntry: () => Promise.resolve(),
    returnToArticle: () => Promise.resolve(),
    hidePage,
    closeLecture: async () => undefined,
  }).start();
  const change = async (screen: Partial<Screen>) => code.navigate(screen);
  const click = (screen: Partial<Screen>) => {
    window.dispatchEvent(new Event('click'));
    return change(screen);
  };
  return { ...code, window, clock, change, click, hidePage };
}

let page: Awaited<ReturnType<typeof openPage>>;
beforeEach(async () => {
  page = await openPage();
}, 60_000);

const SCREENS: Readonly<Record<string, Partial<Screen>>> = {
  'the race': { view: 'traffic', tab: 'race', services: 30_000, backend: 'iptables-nft' },
  'a leg': { view: 'traffic', leg: 'network' },
  'the rules': { view: 'traffic', rules: true },
  'a Pod': { view: 'application', show: 'pod', subject: 'Pod/shop/web' },
  'a cell': {
    view: 'application',
    show: 'matrix',
    subject: 'shop',
    cell: { from: 'a/b', to: 'c' },
  },
  'a permission': {
    view: 'application',
    show: 'access',
    access: { verb: 'get', resource: 'pods/log', namespace: '', name: 'a,b' },
  },
  'a subview with a subject': { view: 'application', show: 'access', subject: 'Service/shop/web' },
  'a close-up in Over time': {
    view: 'application',
    show: 'time',
    subject: 'StatefulSet/shop/db',
    row: 'db-0~1',
    lane: 'cpu',
    closeup: '-0.5~2',
    since: 1e15,
    table: true,
  },
  'a Service and its client': {
    view: 'traffic',
    tab: 'race',
    target: 'shop/web',
    client: 'outside',
  },
  'the strip before any request': { view: 'application', users: true, target: 'shop/web' },
  'a workload among the users': { workload: 'Deployment/shop/web' },
  'the rules of a node': { view: 'traffic', rules: true, node: 'worker-2' },
  'a rollout': { view: 'application', rollout: 'Deployment/shop/web', unfold: 'shop' },
  'a focus': { view: 'application', focus: 'Deployment/shop/web' },
  'a list of Pods': { overview: 'pods', namespace: 'shop', system: true },
  'a scheduling table': { why: 'Pod/shop/web' },
  'the exam': { panel: 'lessons', section: 'exam', chapter: 'pods' },
  'the large terminal': { panel: 'terminal', enlarged: true },
};

describe('a screen', () => {
  it.each(Object.entries(SCREENS))(
    'with %s is in the URL, and survives Back and Forward',
    async (_, screen) => {
      await page.click(screen);
      expect({ ...FIRST_SCREEN, ...page.screenOfUrl(page.window.location) }).toEqual({
        ...FIRST_SCREEN,
        ...screen,
      });
      await page.click(FIRST_SCREEN);
      await page.window.go(-1);
      expect(page.currentScreen()).toMatchObject(screen);
      await page.window.go(-1);
      expect(page.window.location.search.replace('?details=0', '')).toBe('');
      await page.window.go(1);
      expect(page.currentScreen()).toMatchObject(screen);
      expect(page.window.entries).toHaveLength(3);
    },
  );

  it('has an example for every field that needs no cluster', () => {
    const tested = Object.values(SCREENS).flatMap(Object.keys);
    expect(FIELD_NAMES.filter((name) => !tested.includes(name))).toEqual([
      'details',
      'select',
      'inspect',
      'scene',
      'beat',
      'moment',
      'about',
    ]);
  });
});

describe('the history', () => {
  it('gets one entry for a click, and none for what follows by itself or for a setting', async () => {
    await page.click({ view: 'traffic' });
    await page.change({ leg: 'name' });
    await page.click({ services: 5000 });
    expect(page.window.entries.map(({ url }) => url)).toEqual([
      'http://host/',
      'http://host/?view=traffic&leg=name&services=5000',
    ]);
  });

  it.each([
    [999, 2],
    [1000, 1],
  ])('after a change %i ms after a click has %i entries', async (ms, entries) => {
    await page.click({});
    page.clock.pass(ms);
    await page.change({ view: 'traffic' });
    expect(page.window.entries).toHaveLength(entries);
  });

  it("of an embed's host never grows", async () => {
    page = await openPage(false);
    await page.click({ view: 'traffic' });
    expect(page.window.entries.map(({ url }) => url)).toEqual(['http://host/?view=traffic']);
  });

  it('keeps the open cluster in the URL, and does not run earlier steps again', async () => {
    const onHashChange = vi.fn<() => void>();
    page.window.addEventListener('hashchange', onHashChange);
    page.replaceUrl('/?details=0#template=job');
    await page.click({ view: 'traffic' });
    page.replaceUrl('/?view=traffic&nodes=a');
    await page.window.go(-1);
    expect(page.window.location.href).toBe('http://host/?nodes=a');
    expect(onHashChange).not.toHaveBeenCalled();
  });

  it('leaves Details and the choices in other views as they are', async () => {
    await page.click({ view: 'traffic', services: 5000, details: true });
    await page.window.go(-1);
    expect(page.currentScreen()).toMatchObject({ view: 'cluster', services: 5000, details: true });
  });

  it("gets an entry for Compose's comparison, which Back closes", async () => {
    await page.click({ view: 'application' });
    await page.click({});
    page.clock.pass(5000);
    page.beginComparing();
    await page.change({});
    expect(page.window.entries).toHaveLength(3);
    await page.window.go(-1);
    expect([page.isComparing(), page.currentScreen().view]).toEqual([false, 'application']);
  });

  it('writes a URL again that the browser has refused', async () => {
    page.window.refuses = true;
    await page.change({ view: 'traffic' });
    page.window.refuses = false;
    page.clock.pass(1000);
    expect(page.window.location.search).toBe('?view=traffic');
  });
});

it('adds an entry for a click that a slow device takes seconds to handle', async () => {
  const handled = page.click({ view: 'application' });
  vi.spyOn(page.clock, 'now').mockReturnValue(page.clock.now() + 5000);
  await handled;
  expect(page.window.entries).toHaveLength(2);
});

it('hides the old item only if the browser has swiped it away', async () => {
  await page.click({ view: 'traffic' });
  await page.window.go(-1, true);
  page.pushUrl(new URL('http://host/?lesson=raft'), { screen: '' });
  await page.window.go(-1);
  expect(page.hidePage).not.toHaveBeenCalled();
  await page.window.go(1);
  await page.window.go(-1, true);
  expect(page.hidePage).toHaveBeenCalledOnce();
});
