import { traitsOf } from '../../../../engine/api/Dataplane.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { filterGroups, lineCount } from './filterGroups.ts';
import { translate } from '../../../base/kit/translate.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import { currentParties, openTraffic, readSetting } from '../readSetting.ts';
import type { RulesFacts } from './RunRules.tsx';
import { useTraffic } from '../view/trafficStore.ts';
import type { RulesFields } from './traits.ts';

function nodeIn({ select = '', choices }: RulesFields): string {
  const { kind, name } = parseKey(select);
  return choices?.node ?? (kind === 'Node' ? name : '');
}

/** The rules of the selected node, or those of the selected Service on its client's node. */
export const entry: PictureEntry<RulesFacts, RulesFields> = {
  open: (picture) => ({ ...openTraffic('path', picture), rules: true, node: nodeIn(picture) }),
  current(screen) {
    const { request, setting } = useTraffic.getState();
    const node = screen.node || (request?.setting ?? setting)?.node.name;
    return node ? { select: `Node/${node}` } : currentParties(screen);
  },
  async read(source) {
    const { picture, order } = source;
    const { kind, fullName } = parseKey(picture.select ?? '');
    const { setting, parties } = await readSetting(source);
    // A node has rules even if the cluster has no Service to call.
    const node = nodeIn(picture) || (setting?.node.name ?? parties.entry?.name ?? '');
    const rules = await order({ ask: 'rules', node });
    const groups = await order({ ask: 'rulesExplained', node });
    if (!rules || !groups) throw new Error(`there is no node ${node}`);
    const table =
      picture.choices?.tab === 'connections'
        ? await order({ ask: 'connections', node })
        : undefined;
    // A virtual server or a slot has only the Service's address, and no comment with its name.
    const byAddress =
      setting && (traitsOf(setting.mode).hasVirtualServers || setting.mode === 'ebpf');
    const name = byAddress ? setting.service.address : fullName;
    const search = picture.choices?.search ?? (kind === 'Service' ? name : '');
    const lines = lineCount(search ? filterGroups(groups, search, Infinity) : groups);
    return { node, mode: rules.mode, lines, search, rules, groups, table };
  },
  values: ({ node, mode, lines }) => ({ node, mode, lines }),
  sentence: (facts) => translate('runScene:rules', { ...facts }),
  drawing: async () => (await import('./RunRules.tsx')).RunRules,
};
