import { sketchScene } from '../stage/sketchScene.tsx';
import { otherSetsTexts } from './OtherSets.tsx';
import { reconcileBeats } from './reconcileBeats.ts';
import { ReconcilePicture } from './ReconcilePicture.tsx';

/** Draws a controller that closes a gap. */
export const ReconcileScene = sketchScene({
  kind: 'reconcile',
  beatsOf: reconcileBeats,
  Picture: ReconcilePicture,
  bottom: () => 806,
  table: ({ lines, actual, otherSets }, t, facts) => [
    (['pod', 'status', 'node'] as const).map((name) => t(`facts.${name}`)),
    ...lines.flatMap((line) => {
      if (line.is === 'gone') return [[`${line.pod.name} (${t(`gone.${line.how}`)})`, '', '']];
      return 'pod' in line ? [[line.pod.name, line.pod.status, line.pod.node || t('noNode')]] : [];
    }),
    [facts.kind, `${t('wanted')} ${facts.wanted}, ${t('actual')} ${actual}`, ''],
    ...(otherSets.length > 0 ? [[...otherSetsTexts(otherSets, t), '']] : []),
  ],
});
