import { isOld } from '../../../engine/api/oldNumbers.ts';
import { late } from '../../base/kit/late.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useIsOpen } from '../../base/item/itemStore.ts';
import { usePuzzle } from '../../base/stores/puzzleStore.ts';

const PuzzleNote = late(
  async () => (await import('../../panels/breaking/PuzzleNote.tsx')).PuzzleNote,
);
const KubeadmNote = late(
  async () => (await import('../../panels/breaking/KubeadmNote.tsx')).KubeadmNote,
);

/** Renders the note of a puzzle, or else outside of lessons that of a cluster for kubeadm. */
export function ClusterNotes() {
  const puzzle = usePuzzle();
  const inLesson = useIsOpen('lesson');
  const isForKubeadm = useCluster((s) =>
    Object.values(s.nodes).some((n) => n.prepared || n.kubeadm || isOld(n.version)),
  );
  if (puzzle) return <PuzzleNote puzzle={puzzle} />;
  return isForKubeadm && !inLesson && <KubeadmNote />;
}
