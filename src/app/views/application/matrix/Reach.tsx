import { Table2 } from 'lucide-react';
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { Loading } from '../../../base/kit/Loading.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { ownNamespaces } from '../applicationStatus.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { LiveCell } from './LiveCell.tsx';
import { Matrix } from './Matrix.tsx';
import { closeMatrixCell, showMatrix, useReach } from '../../../base/stores/reachStore.ts';
import { useFollowed } from './useFollowed.ts';
import { likelyNamespace } from './likelyNamespace.ts';
import { Legend } from './Legend.tsx';
import { Choice } from '../../../base/draw/Choice.tsx';
import { Controls } from '../../../base/draw/Controls.tsx';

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
        <Matrix matrix={matrix} namespace={namespace} chosen={chosen} onChoose={showMatrix} />
        <Legend matrix={matrix} />
      </div>
      {from && to ? (
        <LiveCell key={`${from.key} ${to.key}`} {...{ namespace, from, to }} onClose={close} />
      ) : (
        <Controls>
          <p className="reach-hint surface">{t('hint')}</p>
        </Controls>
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
          <Choice values={own.map((n) => n.name)} value={name} onChoose={choose} />
        )}
      </label>
      <NamespaceReach key={name} namespace={name} />
    </section>
  );
}
