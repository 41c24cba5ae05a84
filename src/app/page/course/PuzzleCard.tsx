import { Puzzle } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { TextKey, TextKeys } from '../../base/kit/translate.ts';
import { isAside } from '../../base/graph/joining.ts';
import { Button } from '../../base/kit/Button.tsx';
import { Verbatim } from '../../base/kit/Verbatim.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useIsOpen } from '../../base/item/itemStore.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { isSecret, usePuzzle } from '../../base/stores/puzzleStore.ts';
import { showView } from '../../base/stores/viewStore.ts';
import { breakIt, faultsOn, oneOf } from '../../panels/breaking/breakIt.ts';

/** Returns the key of the text that says why no puzzle can begin, if so. */
function useObstacle(hasMachine: boolean): TextKeys['lessons'] | TextKey | undefined {
  const inLesson = useIsOpen('lesson');
  const isOpen = usePuzzle(isSecret);
  const isBroken = useProblems((all) => all.some((p) => p.component));
  if (inLesson) return 'puzzle.inLesson';
  if (isOpen) return 'breaking:puzzle.open';
  return isBroken || !hasMachine ? 'breaking:puzzle.later' : undefined;
}

/** Starts a puzzle on a random machine of the visitor's cluster. */
export function PuzzleCard() {
  const { t } = useTranslation('lessons');
  const machines = Object.values(useCluster((s) => s.nodes)).filter((n) => !isAside(n));
  const obstacle = useObstacle(machines.length > 0);
  const [isBusy, setBusy] = useState(false);
  const [errors, setErrors] = useState<string>();
  const start = async (): Promise<void> => {
    const { name, controlPlane } = oneOf(machines);
    const fault = oneOf(faultsOn(controlPlane).filter((f) => !f.isSilent));
    setBusy(true);
    const failed = await breakIt(fault, name, true).catch(String);
    setBusy(false);
    setErrors(failed);
    if (failed === undefined) showView('cluster');
  };
  return (
    <section>
      <h3 className="flex-row">
        <Puzzle size={20} aria-hidden />
        {t('page.puzzle')}
      </h3>
      <p className="course-lead">{t('puzzle.about')}</p>

      <div className="flex-wrap">
        <Button
          look="primary"
          data-id="puzzle/start"
          disabled={isBusy || obstacle !== undefined}
          onClick={() => void start()}
        >
          {t('puzzle.start')}
        </Button>
        {obstacle && !isBusy && <p>{t(obstacle)}</p>}
      </div>
      {errors && <Verbatim>{errors}</Verbatim>}
    </section>
  );
}
