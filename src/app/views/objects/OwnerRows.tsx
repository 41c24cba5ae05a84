import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import type { ObjectRow } from '../../../protocol/rows.ts';
import { PodCard, ServiceCard } from '../../base/draw/cards.tsx';
import type { ViewFacts } from '../../base/picture/ViewProps.ts';
import { SlidePod } from './SlidePod.tsx';
import type { Branch, Ownership } from './ownership.ts';
import { Arrow, More, ObjectCard, type Pointers } from './parts.tsx';
import type { PodChanges } from './PodChanges.ts';

const FAMILIES_MAX = 4;
const OTHERS_MAX = 3;
const PODS_MAX = 6;

interface Props extends Ownership, Pointers {
  readonly slide: ViewFacts & PodChanges;
}

function Pods({
  top,
  branch,
  slide,
  light,
}: Pick<Props, 'slide' | 'light'> & { top: ObjectRow | undefined; branch: Branch }) {
  const { t } = useTranslation('lecture');
  const { markedPods = [], gonePods = [], isBefore } = slide;
  const rank = ({ uid }: { uid: string }): number => Number(markedPods.includes(uid));
  const shown = branch.pods.toSorted((a, b) => rank(b) - rank(a)).slice(0, PODS_MAX);
  const gone = gonePods
    .filter(({ owner }) => owner === ((branch.via ?? top)?.uid ?? ''))
    .slice(0, PODS_MAX - shown.length);
  // A new Pod goes below those that were there before.
  if (!isBefore) shown.sort((a, b) => rank(a) - rank(b));
  return (
    <div className="objects-pods" data-lit={light.includes('Pod') || undefined}>
      {gone.map(({ name }) => (
        <PodCard
          key={name}
          pod={{ name, namespace: top?.namespace ?? '', workload: top?.name ?? name }}
          className="deleted"
        >
          <b className="tag">{t('pod.deleted')}</b>
        </PodCard>
      ))}
      {shown.map((pod) => (
        <SlidePod
          key={pod.uid}
          pod={pod}
          tag={rank(pod) ? t(isBefore ? 'pod.leaving' : 'pod.new') : undefined}
        />
      ))}
      <More count={branch.pods.length - shown.length} />
      {gone.length + shown.length === 0 && <span className="dim">{t('pods', { count: 0 })}</span>}
    </div>
  );
}

/** A row from each workload through each of its ReplicaSets to their Pods, and a row of the other objects. */
export function OwnerRows({ families, others, light, remarks, slide }: Props) {
  const card = ({ uid, kind, name }: ObjectRow) => (
    <ObjectCard
      key={uid}
      {...{ kind, name }}
      remark={remarks.get(kind)}
      isLit={light.includes(kind) || light.includes(uid)}
    />
  );
  const listed = others.filter(({ kind }) => remarks.size === 0 || remarks.has(kind));
  const shown = listed.filter(
    (o, i) => listed.length <= OTHERS_MAX || listed[i - 1]?.kind !== o.kind,
  );
  const isDense = families.flatMap((family) => family.branches).length > 2;
  return (
    <ul className="objects-owners" data-dense={isDense || undefined}>
      {families.slice(0, FAMILIES_MAX).map(({ top, branches }) => (
        <li key={top?.uid ?? ''} className="objects-family" style={{ '--rows': branches.length }}>
          {top && card(top)}
          {branches.map((branch) => (
            <Fragment key={branch.via?.uid ?? ''}>
              <div className="objects-via">
                {top && <Arrow />}
                {branch.via && card(branch.via)}
                {branch.via && <Arrow />}
              </div>
              <Pods {...{ top, branch, slide, light }} />
            </Fragment>
          ))}
        </li>
      ))}
      <li className="objects-others flex-wrap">
        {shown.map((object) =>
          object.kind === 'Service' ? (
            <div
              key={object.uid}
              className="flex-row"
              data-lit={light.includes('Service') || undefined}
            >
              <ServiceCard service={{ name: object.name }} />
              {remarks.get('Service')}
            </div>
          ) : (
            card(object)
          ),
        )}
        <More count={listed.length - shown.length + Math.max(0, families.length - FAMILIES_MAX)} />
      </li>
    </ul>
  );
}
