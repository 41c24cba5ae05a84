import { useSyncExternalStore } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { SCENE_NAMES } from '../../../protocol/sceneNames.ts';
import { useAccessForm } from '../stores/accessForm.ts';
import { useApplication } from '../stores/applicationStore.ts';
import { uniqueBeatNames } from '../stores/beatNames.ts';
import { useInspectorTab } from '../stores/inspectorTab.ts';
import { useLargeView } from '../stores/largeView.ts';
import { useBackEnd } from '../stores/raceStore.ts';
import { useReach } from '../stores/reachStore.ts';
import { useScene } from '../stores/sceneStore.ts';
import { keyOfSelection } from '../stores/selectedKey.ts';
import { useTrafficTab } from '../stores/trafficTab.ts';
import { frontPanel, useView } from '../stores/viewStore.ts';
import { useUsers } from '../stores/usersStore.ts';
import { useWhy } from '../stores/whyStore.ts';
import type { Screen } from './Screen.ts';
import { useTimeSettings } from '../stores/timeSettings.ts';

const STORES = [
  useView,
  useInspectorTab,
  useApplication,
  useReach,
  useAccessForm,
  useTimeSettings,
  useTrafficTab,
  useBackEnd,
  useLargeView,
  useWhy,
  useUsers,
  useScene,
];

function frameFields() {
  const state = useView.getState();
  const { view, details, section, chapter, namespace, system, selected, job } = state;
  const key = keyOfSelection(selected);
  const { subject } = useWhy.getState();
  return {
    view,
    details,
    section,
    chapter,
    namespace,
    system,
    // Of a deleted object only the uid is left.
    select: key.includes('/') ? key : '',
    inspect: useInspectorTab.getState(),
    panel: frontPanel(state) ?? '',
    enlarged: job === 'type',
    why: subject && 'key' in subject ? `Pod/${subject.key}` : '',
    workload: useUsers.getState().workload,
    users: useUsers.getState().strip === 'asked',
    overview: useLargeView.getState().view,
  } as const;
}

function applicationFields() {
  const { shows, subject, awaitedPod, rollout, unfolded, focus } = useApplication.getState();
  const matrix = useReach.getState();
  return {
    show: awaitedPod ? 'pod' : shows,
    subject: shows === 'matrix' ? matrix.namespace : awaitedPod || subject,
    unfold: Object.keys(unfolded).findLast((name) => unfolded[name]) ?? '',
    focus,
    rollout,
    cell: matrix.cell ?? '',
    access: useAccessForm.getState(),
    ...useTimeSettings.getState(),
  } as const;
}

function trafficFields() {
  const { tab, leg, rules, node, parties, services = 0 } = useTrafficTab.getState();
  const { service: target, client } = parties;
  const backend = useBackEnd.getState();
  return { tab, leg, target, client, services, rules: rules !== undefined, node, backend };
}

function sceneFields(): Pick<Screen, 'scene' | 'beat' | 'moment' | 'about'> {
  const { owner, scene, beat } = useScene.getState();
  const name = SCENE_NAMES.find((one) => one === scene?.kind);
  if (owner !== 'scene' || !scene || !name) return { scene: '', beat: '', moment: 0, about: '' };
  const { at = 0, select = '' } = scene.origin ?? {};
  return {
    scene: name,
    beat: uniqueBeatNames(scene.beats)[beat] ?? '',
    moment: Math.round(at),
    about: select,
  };
}

/** Returns what is on screen, with the choices that the user has made in the other views. */
export function currentScreen(): Screen {
  return { ...frameFields(), ...applicationFields(), ...trafficFields(), ...sceneFields() };
}

/** Calls back whenever the screen may have changed. Returns how to stop. */
export function watchScreen(listener: () => void): () => void {
  const stops = STORES.map((store) => store.subscribe(listener));
  return () => stops.forEach((stop) => stop());
}

/** Returns the current screen, and renders again when it changes. */
export function useScreen(): Screen {
  const read = useShallow<void, Screen>(currentScreen);
  return useSyncExternalStore(watchScreen, read);
}
