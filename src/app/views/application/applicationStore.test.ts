import { beforeEach, expect, it } from 'vitest';
import { setAccessShown, useAccessShown } from '../../base/stores/accessShown.ts';
import {
  preferMatrix,
  setOpenedPod,
  showApplicationTab,
  useApplication,
} from './applicationStore.ts';

const POD = 'Pod/default/web';

beforeEach(() => {
  showApplicationTab('diagram');
  setOpenedPod(POD);
});

it.each(['diagram', 'reach'] as const)('the tab %s closes an opened Pod and Access', (shows) => {
  showApplicationTab(shows);
  expect(useApplication.getState()).toMatchObject({ shows, pod: '' });
  setAccessShown(true);
  showApplicationTab(shows);
  expect(useAccessShown.getState()).toBe(false);
});

it('opening Access closes an opened Pod, and leaving it does not', () => {
  setAccessShown(true);
  expect(useApplication.getState().pod).toBe('');
  setOpenedPod(POD);
  setAccessShown(false);
  expect(useApplication.getState().pod).toBe(POD);
});

it('preferring the matrix keeps an opened Pod', () => {
  preferMatrix();
  expect(useApplication.getState()).toMatchObject({ shows: 'reach', pod: POD });
});
