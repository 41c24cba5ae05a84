import { useTranslation } from 'react-i18next';
import type { Finding } from '../../../../protocol/problems.ts';
import { kindAndName } from '../../../../protocol/keys.ts';
import { distance, type Point } from '../../../base/kit/geometry.ts';
import { pressNumber, useDraft } from '../../../base/stores/draftStore.ts';
import type { DraftState } from '../diagram/states.ts';
import type { Places } from '../Places.ts';
import { Octagon } from '../problems/Octagon.tsx';
import { octagonAt, targetOf } from '../problems/targetOf.ts';

interface Numbered extends Pick<Finding, 'tone' | 'object'> {
  readonly id: string;
  readonly n: number;
  readonly at: Point;
}

/** The numbers of a draft's problems and rejections. The editor's list has their sentences. */
export function DraftNumbers({ draft, places }: { draft: DraftState; places: Places }) {
  const { t } = useTranslation('problems');
  const rejections = useDraft((s) => s.rejectionNumbers);
  const problems = draft.findings.flatMap((problem, i): Numbered | [] => {
    const at = targetOf(problem, places, draft.facts.namespaces)?.octagon;
    const { tone, object } = problem;
    return at ? { id: `problem/${i + 1}`, n: i + 1, at, tone, object } : [];
  });
  const rejected = Object.entries(rejections).flatMap(([object, n]): Numbered | [] => {
    const box = places.box(object);
    return box
      ? {
          id: `rejection/${n}`,
          n,
          at: octagonAt(object, box),
          tone: 'red',
          object,
        }
      : [];
  });
  const all = [...problems, ...rejected];
  return (
    <div className="problem-layer draft-numbers overlay">
      {all.map(({ object, ...own }, i) => (
        <Octagon
          key={own.id}
          {...own}
          onPress={() => pressNumber(own.n)}
          label={`${t('numbered', { n: own.n })} ${kindAndName(object)}`}
          // They continue outwards, because the tag of a new object is beside the corner.
          before={-all.slice(0, i).filter(({ at }) => distance(at, own.at) === 0).length}
        />
      ))}
    </div>
  );
}
