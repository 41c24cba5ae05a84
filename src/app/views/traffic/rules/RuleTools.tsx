import { Check, Copy } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { CopyButton } from '../../../base/kit/CopyButton.tsx';
import { Finder } from '../../../base/session/Finder.tsx';
import { session } from '../../../base/session/session.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { offeredModes, proxyModeOrder } from '../../../base/stores/proxyModes.ts';

/** What the region shows of a node. */
export type RulesView = 'rules' | 'connections' | 'syncs';
const VIEWS: readonly RulesView[] = ['rules', 'connections', 'syncs'];

interface Props {
  readonly node: string;
  readonly onNode: (node: string) => void;
  readonly view: RulesView;
  readonly onView: (view: RulesView) => void;
  readonly search: string;
  readonly onSearch: (text: string) => void;
  /** What is copied. */
  readonly text: string;
}

/** The mode of one node's kube-proxy, which may differ from the others'. */
function ModeOf({ node }: { node: string }) {
  const { t } = useTranslation('kernel');
  const mode = useCluster((s) => s.components[`${node}/kube-proxy`]?.detail);
  if (mode === undefined) return null;
  return (
    <select
      aria-label={t('mode')}
      title={t('mode.hint')}
      data-id="rules/mode"
      value={mode}
      onChange={(e) => {
        const next = offeredModes().find((m) => m === e.currentTarget.value);
        if (next) void session.order(proxyModeOrder(next, { machine: node }));
      }}
    >
      {offeredModes().map((m) => (
        <option key={m}>{m}</option>
      ))}
    </select>
  );
}

function Views({ view, onView }: Pick<Props, 'view' | 'onView'>) {
  const { t } = useTranslation('kernel');
  return (
    <div className="seg" role="radiogroup" aria-label={t('view')}>
      {VIEWS.map((v) => (
        <label key={v} className={v === view ? 'on' : ''} data-id={`rules/${v}`}>
          <input type="radio" name="rules" checked={v === view} onChange={() => onView(v)} />
          {t(`view.${v}`)}
        </label>
      ))}
    </div>
  );
}

/** Renders the toolbar: node, mode, view and search. */
export function RuleTools(p: Props) {
  const { t } = useTranslation('lab');
  const { t: say } = useTranslation('kernel');
  const machines = useCluster((s) => s.machines);
  const wanted = p.view === 'connections' ? say('searchConnections') : t('search');
  return (
    <div className="rule-tools fields">
      <Views view={p.view} onView={p.onView} />
      <select
        aria-label={t('node')}
        data-id="rules/node"
        value={p.node}
        onChange={(e) => p.onNode(e.currentTarget.value)}
      >
        {machines.map((m) => (
          <option key={m}>{m}</option>
        ))}
      </select>
      <Finder of="nodes" onPick={p.onNode} />
      <ModeOf node={p.node} />
      {p.view !== 'syncs' && (
        <input
          type="search"
          aria-label={wanted}
          placeholder={wanted}
          value={p.search}
          onChange={(e) => p.onSearch(e.currentTarget.value)}
        />
      )}
      <CopyButton text={p.text}>
        {(copied) => (
          <>
            {copied ? <Check size={14} aria-hidden /> : <Copy size={14} aria-hidden />}{' '}
            {copied ? say('copied') : t('copy')}
          </>
        )}
      </CopyButton>
    </div>
  );
}
