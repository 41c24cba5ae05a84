import type { SceneName } from '../../../protocol/sceneNames.ts';
import { election } from './election/entry.ts';
import { even } from './even/entry.ts';
import { gates } from './gates/entry.ts';
import { lease } from './lease/entry.ts';
import { probe } from './probe/entry.ts';
import { reconcile } from './reconcile/entry.ts';
import { legEntry, request } from './request/entry.ts';
import { rollout } from './rollout/entry.ts';
import { schedule } from './schedule/entry.ts';
import { write } from './write/entry.ts';
import type { SceneEntry } from './SceneEntry.ts';

/** Every scene. Captions, embeds, lessons, lectures and the gallery find them here. */
export const SCENES: Readonly<Record<SceneName, SceneEntry>> = {
  election,
  lease,
  even,
  schedule,
  lookup: legEntry('name'),
  request,
  network: legEntry('network'),
  write,
  gates,
  reconcile,
  probe,
  rollout,
};
