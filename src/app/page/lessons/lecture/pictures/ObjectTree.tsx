import { MoveRight } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { PodCard } from '../../../../base/draw/cards.tsx';
import { SlidePod } from './SlidePod.tsx';
import { DRAWN_KINDS } from '../../../../../lessons/lecture/picture.ts';
import type { ObjectRow } from '../../../../../protocol/rows.ts';
import { KindIcon } from '../../../../base/kit/KindIcon.tsx';
import type { ClusterView } from '../../../../base/stores/clusterStore.ts';
import { isSystem } from '../../../../base/stores/isSystem.ts';
import type { Slide } from '../Slide.ts';
import type { Remarks } from './Remarks.ts';

const KINDS: readonly string[] = DRAWN_KINDS;
const OWNING = KINDS.slice(0, KINDS.indexOf('Pod'));
const ROWS_MAX = 4;
const ITEMS_MAX = 3;
const COLUMN_MAX = 5;

interface Props {
  readonly cluster: ClusterView;
  /** The kinds that are lit. */
  readonly light: readonly string[];
  readonly remarks: Remarks;
  readonly slide: Slide;
}

/** Returns whether an object is drawn: it is of a known kind, and did not come with the cluster. */
function isDrawn({ kind, namespace, name }: ObjectRow): boolean {
  if (kind === 'Namespace') return name !== 'default' && !isSystem(name);
  return KINDS.includes(kind) && !isSystem(namespace) && name !== 'kubernetes';
}

function ObjectCard({
  object,
  light,
  remarks,
}: Props & { object: Pick<ObjectRow, 'kind' | 'name'> }) {
  const { kind, name } = object;
  return (
    <div className={light.includes(kind) ? 'slide-object lit' : 'slide-object'}>
      <KindIcon kind={kind} size={48} />
      <b>{kind}</b>
      <span className="cut prose">{name}</span>
      {remarks.has(kind) && <em>{remarks.get(kind)}</em>}
    </div>
  );
}

interface ChainProps extends Props {
  readonly top: ObjectRow | undefined;
  /** It is the only row, and so has room for a column of Pods. */
  readonly isAlone: boolean;
}

/** A workload, the newest object that it owns, and the Pods at the end of that chain. */
function Chain({ top, isAlone, ...props }: ChainProps) {
  const { t } = useTranslation('lecture');
  const { cluster, light, slide } = props;
  const { markedPods: marked = [], gonePods = [], isBefore } = slide;
  const { objects } = cluster;
  const owned = Object.values(objects).filter((o) => o.owner === top?.uid && isDrawn(o));
  const owners = top ? [top, ...owned].map((o) => o.uid) : [''];
  const pods = [...cluster.pods.values()]
    .filter((pod) => owners.includes(pod.owner) && !isSystem(pod.namespace))
    .sort(
      (a, b) => +marked.includes(b.uid) - +marked.includes(a.uid) || a.name.localeCompare(b.name),
    );
  const between = owned.find((o) => pods.some((pod) => pod.owner === o.uid)) ?? owned.at(-1);
  const most = isAlone ? COLUMN_MAX : ITEMS_MAX + 1;
  const gone = gonePods
    .filter((pod) => owners.includes(pod.owner))
    .slice(0, Math.max(0, most - pods.length));
  const shown = pods.slice(0, most);
  // A new Pod gets a row of its own, below those that were there.
  if (!isBefore) shown.sort((a, b) => +marked.includes(a.uid) - +marked.includes(b.uid));
  return (
    <li className="flex-row">
      {[top, between].flatMap((object) =>
        object
          ? [
              <ObjectCard key={object.uid} object={object} {...props} />,
              <span key={`${object.uid} owns`} className="owns">
                <MoveRight size={28} aria-hidden />
              </span>,
            ]
          : [],
      )}
      <div className={`pods flex-wrap ${light.includes('Pod') ? 'lit' : ''}`}>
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
            tag={marked.includes(pod.uid) ? t(isBefore ? 'pod.leaving' : 'pod.new') : undefined}
          />
        ))}
        {shown.length < pods.length && <b>+{pods.length - shown.length}</b>}
      </div>
    </li>
  );
}

/** One object of each kind that has a remark. */
function Kinds({ all, ...props }: Props & { all: readonly ObjectRow[] }) {
  const pods = [...props.cluster.pods.values()].filter(
    (pod) => !isSystem(pod.namespace) && pod.class === 'good',
  );
  const named = [
    ...all,
    ...pods.map(({ name }) => ({ kind: 'Pod', name })).sort((a, b) => a.name.localeCompare(b.name)),
  ];
  return (
    <div className="slide-kinds flex-row grow">
      {[...props.remarks.keys()]
        .flatMap((kind) => named.find((o) => o.kind === kind) ?? [])
        .map((object) => (
          <ObjectCard key={object.kind} object={object} {...props} />
        ))}
    </div>
  );
}

/** The user's objects: a row from each workload to its Pods, and a row of the others. */
export function ObjectTree(props: Props) {
  const { cluster, remarks } = props;
  const all = Object.values(cluster.objects)
    .filter(isDrawn)
    .sort((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind));
  const hasOwners = OWNING.some((kind) => remarks.has(kind));
  if (remarks.size > 0 && !hasOwners) return <Kinds {...props} all={all} />;
  const tops = all.filter((o) => OWNING.includes(o.kind) && !cluster.objects[o.owner]);
  const others = all.filter((o) => !OWNING.includes(o.kind) && (!hasOwners || remarks.has(o.kind)));
  const oneOfEach = others.filter((o, i) => others[i - 1]?.kind !== o.kind);
  const hasBarePods = [...cluster.pods.values()].some((p) => !p.owner && !isSystem(p.namespace));
  const chains = [...tops, ...(hasBarePods ? [undefined] : [])].slice(0, ROWS_MAX);
  const isAlone = chains.length === 1 && others.length === 0;
  return (
    <ul className={`slide-objects flex-column grow ${isAlone ? 'alone' : ''}`}>
      {chains.map((top) => (
        <Chain key={top?.uid ?? ''} {...props} top={top} isAlone={isAlone} />
      ))}
      {others.length > 0 && (
        <li className="others flex-row">
          {(others.length > ITEMS_MAX ? oneOfEach : others).map((object) => (
            <ObjectCard key={object.uid} object={object} {...props} />
          ))}
        </li>
      )}
    </ul>
  );
}
