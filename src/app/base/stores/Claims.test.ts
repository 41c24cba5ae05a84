import { describe, expect, it } from 'vitest';
import { HandClock } from '../../../tooling/testing/HandClock.ts';
import { CaptionPlayer } from './CaptionPlayer.ts';
import type { Owner } from './Claims.ts';
import { Claims } from './Claims.ts';
import { setPlaying } from './playback.ts';
import type { ViewScene } from './Scene.ts';
import { showClaim, useScene } from './sceneStore.ts';

describe('claims', () => {
  const highestFirst: readonly Owner[] = [
    'scene',
    'panel',
    'time',
    'request',
    'path',
    'race',
    'summary',
    'cell',
    'rollout',
    'load',
    'problem',
    'lesson',
  ];

  it.each([
    ['highest', highestFirst],
    ['lowest', highestFirst.toReversed()],
  ])('come back by rank as each is released, when the %s was made first', (_, order) => {
    const claims = new Claims(() => undefined);
    const releases = new Map(order.map((owner) => [owner, claims.add({ owner })]));
    const shown: Owner[] = [];
    for (let [top] = claims.ranked; top; [top] = claims.ranked) {
      shown.push(top.owner);
      releases.get(top.owner)!();
    }
    expect(shown).toEqual(highestFirst);
  });

  it('are ended only by their own release', () => {
    const claims = new Claims<{ owner: Owner; n: number }>(() => undefined);
    const releaseReplaced = claims.add({ owner: 'request', n: 1 });
    const releaseLower = claims.add({ owner: 'load', n: 2 });
    claims.add({ owner: 'request', n: 3 });
    releaseReplaced();
    releaseLower();
    releaseLower();
    expect(claims.ranked).toEqual([{ owner: 'request', n: 3 }]);
  });
});

describe('the caption', () => {
  const BEAT = { name: 'story:idle', caption: 'story:idle', params: {}, ms: 1000 } as const;
  const scene = (beats: number, more: Partial<ViewScene> = {}): ViewScene => ({
    kind: 'test',
    beats: Array.from({ length: beats }, () => BEAT),
    onNext: () => undefined,
    ...more,
  });

  function start() {
    const clock = new HandClock();
    showClaim();
    setPlaying(true);
    const after = (ms: number): string => {
      clock.pass(ms);
      const { owner, beat } = useScene.getState();
      return `${owner} ${beat}`;
    };
    return { captions: new CaptionPlayer(clock, () => undefined), after };
  }

  it('goes on at the beat at which a higher claim interrupted it', () => {
    const { captions, after } = start();
    const release = captions.claim('path', scene(4));
    expect([after(1000), captions.skipsStory]).toEqual(['path 1', true]);
    const releasePanel = captions.claimStory('panel');
    expect([after(9000), captions.skipsStory]).toEqual(['panel 0', false]);
    releasePanel();
    expect([after(0), after(1000)]).toEqual(['path 1', 'path 2']);
    release();
    expect(after(9000)).toBe('story 0');
  });

  it('passes from a request that was read to a load that waits, only while the clock runs', () => {
    const { captions, after } = start();
    const release = captions.claim('request', scene(2, { giveWay: () => release() }));
    expect(after(60_000)).toBe('request 1');
    setPlaying(false);
    captions.claim('load', scene(1));
    expect(after(60_000)).toBe('request 1');
    setPlaying(true);
    captions.resume();
    expect(after(5999)).toBe('request 1');
    captions.claim('load', scene(1));
    expect(after(1)).toBe('load 0');
  });

  it('holds the clock only for the scene that is shown', () => {
    const { captions, after } = start();
    const reported: string[] = [];
    captions.claim('rollout', scene(1, { holdsClock: true }));
    captions.whenRead(() => reported.push('read'));
    expect([after(999), reported.length, after(1), reported.length]).toEqual([
      'rollout 0',
      0,
      'rollout 0',
      1,
    ]);
    captions.claim('request', scene(1));
    captions.claim('rollout', scene(1, { holdsClock: true }));
    captions.whenRead(() => reported.push('at once'));
    expect(reported).toEqual(['read', 'at once']);
  });
});
