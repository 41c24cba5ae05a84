// @vitest-environment happy-dom
import { createElement } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import type { Answers } from '../../../../tooling/testing/connectSession.ts';
import { connectSession } from '../../../../tooling/testing/connectSession.ts';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import { readRules } from '../../../base/picture/readRules.ts';
import { followRules } from '../../../base/session/followRules.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { dismissFailure, useFailure } from '../../../base/stores/failureStore.ts';
import { hideCauses } from '../../../base/stores/lessonStore.ts';
import { useRuleFacts } from '../../../base/stores/ruleStore.ts';
import { NO_RULES } from '../../../base/stores/RuleFacts.ts';
import { type LiveChanges, useLiveChanges } from '../diagram/changes/useLiveChanges.ts';
import { workloadsOf } from '../diagram/changes/withGonePods.ts';
import { followFacts } from '../followFacts.ts';

const WEB = 'Deployment/default/web';
const world = new LessonWorld();
const answers: Answers = {};
connectSession(world, answers);
let scaledAt = 0;

beforeAll(async () => {
  world.boot({ cluster: 'small', seed: 1 });
  await world.type('kubectl create quota team --hard=pods=2');
  await world.type('kubectl create deploy web --image=nginx');
  await world.advance(1);
  scaledAt = world.now;
  await world.type('kubectl scale deploy web --replicas=3');
  await world.advance(1);
}, 120_000);

/** Resolves at the next change of a store. */
function changeOf(store: { subscribe: (listener: () => void) => () => void }): Promise<void> {
  return new Promise((resolve) => onTestFinished(store.subscribe(resolve)));
}

/** Returns the marks that the diagram would draw now. */
function liveChanges(): LiveChanges {
  const found: LiveChanges[] = [];
  const state = useApplication.getState();
  const Probe = () => void found.push(useLiveChanges(state.facts!));
  const root = createRoot(document.createElement('div'));
  flushSync(() => root.render(createElement(Probe)));
  root.unmount();
  return found[0]!;
}

it('the live page has no rule and no mark while the cause of a fault is hidden', async () => {
  onTestFinished(() => hideCauses('lesson', false));
  hideCauses('lesson', true);
  onTestFinished(followRules());
  onTestFinished(followFacts());
  await changeOf(useApplication);
  expect(useRuleFacts.getState()).toEqual(NO_RULES);
  expect(liveChanges()).toMatchObject({ changes: { objects: new Map() }, subject: [] });

  hideCauses('lesson', false);
  await changeOf(useRuleFacts);
  expect(useRuleFacts.getState().blocking).toMatchObject([{ rule: 'quota' }]);
  expect(liveChanges().changes.objects.get(WEB)!.fields).toMatchObject([{ was: '1', now: '3' }]);

  hideCauses('lesson', true);
  expect(useRuleFacts.getState()).toEqual(NO_RULES);
  expect(liveChanges().changes.objects.size).toBe(0);
});

it('the diagram keeps its facts if the effects cannot be read', async () => {
  const logged = vi.spyOn(console, 'error').mockReturnValue();
  answers.effects = () => Promise.reject(new Error('no effects'));
  onTestFinished(() => {
    delete answers.effects;
    logged.mockRestore();
    dismissFailure();
  });
  onTestFinished(followFacts());
  await changeOf(useApplication);
  expect(workloadsOf(useApplication.getState().facts!)).toMatchObject([{ key: WEB }]);
  expect(useFailure.getState()).toBe('no effects');
});

it('a slide that only reads keeps the open rule, and repeats no change', async () => {
  const slideAfter = (previousAt: number) => {
    const { now } = world;
    return readRules({ order: world.order, action: { at: now, previousAt }, beganAt: now, now });
  };
  const scaled = await slideAfter(scaledAt);
  expect(scaled).toMatchObject({ isFresh: true, effects: { written: [{ key: WEB }] } });
  const shownAt = world.now;
  await world.type('kubectl get pods');
  await world.advance(1);
  expect(await slideAfter(shownAt)).toMatchObject({
    isFresh: false,
    effects: { written: [], created: [], rulings: [{ rule: 'quota' }] },
  });
});
