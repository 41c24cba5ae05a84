import { useTranslation } from 'react-i18next';
import { isProxyMode } from '../../../../engine/api/ProxyMode.ts';
import { Select } from '../../../base/kit/choices.tsx';
import { CloseButton } from '../../../base/kit/Button.tsx';
import { CopyButton } from '../../../base/kit/CopyButton.tsx';
import { TabList } from '../../../base/kit/TabList.tsx';
import { Finder } from '../../../base/session/Finder.tsx';
import { setProxyMode } from '../../../base/session/actions.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { offeredModes } from '../../../base/stores/proxyModes.ts';
import { RULES_TABS } from '../../../../protocol/rulesTabs.ts';

/** What the region shows of a node. */
export type RulesView = (typeof RULES_TABS)[number];

interface Props {
  readonly node: string;
  readonly onNode: (node: string) => void;
  readonly view: RulesView;
  readonly onView: (view: RulesView) => void;
  readonly search: string;
  readonly onSearch: (text: string) => void;
  /** The node can be switched by itself, which is not so to or from ebpf. */
  readonly hasModes: boolean;
  /** What is copied. */
  readonly text: string;
  readonly onClose: (() => void) | undefined;
}

/** The mode of one node's kube-proxy, which may differ from the others'. */
function ModeOf({ node }: { node: string }) {
  const { t } = useTranslation('kernel');
  const mode = useCluster((s) => s.components[`${node}/kube-proxy`]?.detail);
  if (mode === undefined) return null;
  return (
    <Select
      label={t('mode')}
      title={t('mode.hint')}
      data-id="rules/mode"
      values={offeredModes().filter(isProxyMode)}
      value={mode}
      onChoose={(next) => setProxyMode(node, next)}
    />
  );
}

/** Renders the region's head: node, tabs and search. */
export function RuleTools(p: Props) {
  const { t } = useTranslation('kernel');
  const machines = useCluster((s) => s.machines);
  const wanted = t(p.view === 'connections' ? 'searchConnections' : 'search');
  return (
    <div className="rule-tools spaced">
      <div className="fields flex-row">
        <h2>{t('name')}</h2>
        <Select
          label={t('node')}
          data-id="rules/node"
          values={[...new Set([...machines, p.node])]}
          value={p.node}
          onChoose={p.onNode}
        />
        <Finder of="nodes" onPick={p.onNode} />
        <CopyButton text={p.text} className="btn rule-copy">
          {(copied) => t(copied ? 'copied' : 'copy')}
        </CopyButton>
        {p.onClose && <CloseButton onClick={p.onClose} />}
      </div>
      <TabList
        name={t('view')}
        className="seg rule-tabs"
        tabs={RULES_TABS}
        current={p.view}
        onChoose={p.onView}
        label={(id) => t(`view.${id}`)}
        domName={(id) => `rules-${id}`}
      />
      {(p.view === 'rules' || p.view === 'connections') && (
        <div className="fields flex-row">
          <input
            type="search"
            className="grow"
            aria-label={wanted}
            placeholder={wanted}
            value={p.search}
            onChange={(e) => p.onSearch(e.currentTarget.value)}
          />
          {p.view === 'rules' && p.hasModes && <ModeOf node={p.node} />}
        </div>
      )}
    </div>
  );
}
