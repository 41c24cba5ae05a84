import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../../protocol/rows.ts';
import { PodCard } from '../../base/draw/cards.tsx';
import { KindIcon } from '../../base/kit/KindIcon.tsx';
import { shortName } from '../../base/kit/shortName.ts';
import type { ListedObject } from './readNamespaces.ts';
import { LISTED_KINDS } from './readNamespaces.ts';
import type { Remarks } from '../../base/picture/Remarks.ts';
import { More, NAME_MAX, ObjectCard } from './parts.tsx';

const WORKLOADS_MAX = 8;
const NAMES_MAX = 6;

/** The ConfigMap that every namespace has is counted, but not named. */
const isNamed = (name: string): boolean => name !== 'kube-root-ca.crt';

/** The Pods of each workload as one card, which has the state of one that is not ready, if there is any. */
function Workloads({ pods }: { pods: readonly PodRow[] }) {
  // The static Pods of the control plane have their node in their name.
  const nameOf = (pod: PodRow): string =>
    pod.workload.endsWith(`-${pod.node}`)
      ? pod.workload.slice(0, -pod.node.length - 1)
      : pod.workload;
  const names = [...new Set(pods.map(nameOf))].sort();
  return (
    <>
      {names.slice(0, WORKLOADS_MAX).map((name) => {
        const own = pods.filter((pod) => nameOf(pod) === name);
        const sample = own.find((pod) => pod.class !== 'good') ?? own[0]!;
        return (
          <PodCard key={name} pod={{ ...sample, name, condition: sample }}>
            {own.length > 1 && <span className="dim">×{own.length}</span>}
          </PodCard>
        );
      })}
      <More count={names.length - WORKLOADS_MAX} />
    </>
  );
}

/** The objects of one kind: by name, or only counted where the namespace is full. */
function Listed({
  kind,
  names,
  isCounted,
}: {
  kind: string;
  names: readonly string[];
  isCounted: boolean;
}) {
  const labels = isCounted && names.length > 1 ? [`×${names.length}`] : names.filter(isNamed);
  return (
    <>
      {labels.slice(0, NAMES_MAX).map((name) => (
        <span key={name} className="objects-chip flex-row">
          <KindIcon kind={kind} />
          <span translate="no" className="dim">
            {kind}
          </span>
          <b translate="no" title={name}>
            {shortName(name, NAME_MAX)}
          </b>
        </span>
      ))}
      <More count={labels.length - NAMES_MAX} />
    </>
  );
}

interface Props {
  readonly names: readonly string[];
  readonly pods: readonly PodRow[];
  readonly listed: readonly ListedObject[];
  readonly remarks: Remarks;
}

/** A row for each namespace, with what the cluster has in it. */
export function NamespaceRows({ names, pods, listed, remarks }: Props) {
  const { t } = useTranslation('lecture');
  return (
    <ul className="objects-contents">
      {names.map((name) => {
        const objects = listed.filter((o) => o.namespace === name);
        const own = pods.filter((pod) => pod.namespace === name);
        return (
          <li key={name} className="objects-namespace" data-id={`Namespace/${name}`}>
            <ObjectCard kind="Namespace" name={name} remark={remarks.get(name)} />
            <div className="objects-flow flex-wrap">
              <Workloads pods={own} />
              {LISTED_KINDS.map((kind) => (
                <Listed
                  key={kind}
                  kind={kind}
                  names={objects.flatMap((o) => (o.kind === kind ? o.name : []))}
                  isCounted={own.length > 0 && objects.length > NAMES_MAX}
                />
              ))}
              {own.length === 0 && !objects.some((o) => isNamed(o.name)) && (
                <span className="dim">{t('pods', { count: 0 })}</span>
              )}
            </div>
          </li>
        );
      })}
    </ul>
  );
}
