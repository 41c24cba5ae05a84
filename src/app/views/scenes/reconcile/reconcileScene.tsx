import type { Reconciliation } from '../../../../protocol/scenes.ts';
import type { Scene } from '../../../base/stores/Scene.ts';
import { sketchScene } from '../stage/sketchScene.tsx';
import { otherSetsTexts } from './OtherSets.tsx';
import { reconcileBeats } from './reconcileBeats.ts';
import { ReconcilePicture } from './ReconcilePicture.tsx';

/** Returns the scene of a controller that closes a gap. */
export function reconcileScene(facts: Reconciliation): Scene {
  return sketchScene({
    kind: 'reconcile',
    facts,
    beats: reconcileBeats(facts),
    Picture: ReconcilePicture,
    bottom: 806,
    table: ({ lines, actual, otherSets }, t) => [
      (['pod', 'status', 'node'] as const).map((name) => t(`facts.${name}`)),
      ...lines.flatMap((line) => {
        if (line.is === 'gone') return [[`${line.pod.name} (${t(`gone.${line.how}`)})`, '', '']];
        return 'pod' in line
          ? [[line.pod.name, line.pod.status, line.pod.node || t('noNode')]]
          : [];
      }),
      [facts.kind, `${t('wanted')} ${facts.wanted}, ${t('actual')} ${actual}`, ''],
      ...(otherSets.length > 0 ? [[...otherSetsTexts(otherSets, t), '']] : []),
    ],
  });
}
