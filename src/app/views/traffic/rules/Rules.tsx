import { useState } from 'react';
import { Loading } from '../../../base/kit/Loading.tsx';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { useTime } from '../../../base/stores/timeStore.ts';
import { useRowsOf } from '../../../base/stores/wanted.ts';
import { Connections } from './Connections.tsx';
import { NodeRules } from './NodeRules.tsx';
import type { RulesView } from './RuleTools.tsx';
import { RuleTools } from './RuleTools.tsx';
import '../../../base/kit/fields.css';
import '../../../panels/rules/rules.css';
import { Syncs } from './Syncs.tsx';

/** Renders a node's kernel state: kube-proxy's rules and the tracked connections. */
export function Rules() {
  const machines = useCluster((s) => s.machines);
  const [chosen, choose] = useState('');
  const [view, setView] = useState<RulesView>('rules');
  const [search, setSearch] = useState('');
  const node = machines.includes(chosen) ? chosen : (machines.at(-1) ?? '');
  useRowsOf(`${chosen}/kube-proxy`);
  const second = useTime((s) => Math.floor(s.now / 1e6));
  const isRules = view !== 'connections';
  const { value: rules, asking } = useAsked(isRules ? { ask: 'rules', node } : undefined, second);
  const { value: table } = useAsked(isRules ? undefined : { ask: 'connections', node }, second);
  const text = isRules ? rules?.tables.map((x) => x.text).join('\n') : table?.text;
  return (
    <div className="rules">
      <RuleTools
        node={node}
        onNode={choose}
        view={view}
        onView={setView}
        search={search}
        onSearch={setSearch}
        text={view === 'syncs' ? '' : (text ?? '')}
      />
      {isRules && asking && <Loading />}
      {view === 'syncs' && rules && <Syncs rules={rules} />}
      {view === 'rules' && rules && (
        <NodeRules key={node} node={node} rules={rules} search={search} />
      )}
      {!isRules && table && <Connections table={table} search={search} />}
    </div>
  );
}
