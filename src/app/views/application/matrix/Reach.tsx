import { Table2 } from 'lucide-react';
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import type { ReachMatrix } from '../../../../protocol/reach.ts';
import { Select } from '../../../base/kit/choices.tsx';
import { Loading } from '../../../base/kit/Loading.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { ownNamespaces } from '../applicationStatus.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { CellPanel } from './CellPanel.tsx';
import { Matrix } from './Matrix.tsx';
import { PassageIcon } from './PassageIcon.tsx';
import { closeMatrixCell, showMatrix, useReach } from '../../../base/stores/reachStore.ts';
import { useFollowed } from './useFollowed.ts';
import { likelyNamespace } from './likelyNamespace.ts';
import './reach.css';

function Empty({ namespace }: { namespace: string }) {
  const { t } = useTranslation('reach');
  return (
    <div className="reach-empty empty-state grow dim">
      <Table2 size={32} aria-hidden />
      <p>
        <RichText text={t('empty', { namespace })} />
      </p>
    </div>
  );
}

/** Explains the marks of the cells. */
export function Legend({ matrix: { cells, omitted } }: { matrix: ReachMatrix }) {
  const { t } = useTranslation('reach');
  const hasPartly = cells.some((row) => row.some((cell) => cell.passage === 'partly'));
  const passages = ['open', 'allowed', 'dropped', 'partly'] as const;
  return (
    <ul className="reach-legend flex-column">
      {passages.slice(0, hasPartly ? 4 : 3).map((passage) => (
        <li key={passage}>
          <PassageIcon passage={passage} />
          <span>
            <RichText text={t(`legend.${passage}`)} />
          </span>
        </li>
      ))}
      {omitted > 0 && <li className="reach-omitted">{t('omitted', { count: omitted })}</li>}
    </ul>
  );
}

function NamespaceReach({ namespace }: { namespace: string }) {
  const { t } = useTranslation('reach');
  const matrix = useFollowed({ ask: 'reach', namespace });
  const chosen = useReach((s) => s.cell);
  const box = useRef<HTMLDivElement>(null);
  const from = matrix?.rows.find((row) => row.key === chosen?.from);
  const to = matrix?.columns.find((column) => column.key === chosen?.to);
  const close = (): void => {
    box.current?.querySelector<HTMLElement>('[aria-selected=true] button')?.focus();
    closeMatrixCell();
  };
  useEscape(from && to && close, 'view');
  if (!matrix) return <Loading />;
  if (matrix.rows.length === 0) return <Empty namespace={namespace} />;
  return (
    <div className="reach-body grow" ref={box}>
      <div className="reach-main flex-column grow">
        <Matrix matrix={matrix} namespace={namespace} chosen={chosen} />
        <Legend matrix={matrix} />
      </div>
      {from && to ? (
        <CellPanel key={`${from.key} ${to.key}`} {...{ namespace, from, to }} onClose={close} />
      ) : (
        <p className="reach-hint surface">{t('hint')}</p>
      )}
    </div>
  );
}

/** Connectivity: a matrix of the connections that NetworkPolicies allow, for one Namespace. */
export function Reach() {
  const { t } = useTranslation('reach');
  const own = useApplication(useShallow(({ facts }) => (facts ? ownNamespaces(facts) : [])));
  const chosen = useReach((s) => s.namespace);
  const name = own.some((n) => n.name === chosen) ? chosen : likelyNamespace(own);
  if (name === undefined) return null;
  const choose = (namespace: string): void => showMatrix(namespace);
  return (
    <section className="reach surface" aria-label={t('title')}>
      <label className="reach-namespace flex-row surface fine-print">
        Namespace
        {own.length === 1 ? (
          <b translate="no">{name}</b>
        ) : (
          <Select values={own.map((n) => n.name)} value={name} onChoose={choose} />
        )}
      </label>
      <NamespaceReach key={name} namespace={name} />
    </section>
  );
}
