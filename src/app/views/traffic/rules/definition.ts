import { MODE_TRAITS } from '../../../../engine/api/ProxyMode.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { filterGroups, lineCount } from './filterGroups.ts';
import { translate } from '../../../base/kit/translate.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import { readSetting } from '../readSetting.ts';
import type { RulesFacts } from './RunRules.tsx';

const values = ({ node, rules, groups }: RulesFacts) => ({
  node,
  mode: rules.mode,
  lines: lineCount(groups),
});

/** The rules of the selected node, or those of the selected Service on its client's node. */
export const entry: PictureEntry<RulesFacts> = {
  texts: ['rules', 'kernel', 'frame', 'runScene'],
  async read(source) {
    const { kind, fullName } = parseKey(source.picture.select ?? '');
    const { setting } = await readSetting(source);
    const node = kind === 'Node' ? fullName : setting.node.name;
    const rules = await source.order({ ask: 'rules', node });
    const groups = await source.order({ ask: 'rulesExplained', node });
    if (!rules || !groups) throw new Error(`there is no node ${node}`);
    // A virtual server has only the Service's address, and no comment with its name.
    const search = MODE_TRAITS[setting.mode].hasVirtualServers ? setting.service.address : fullName;
    return {
      node,
      rules,
      groups: kind === 'Service' ? filterGroups(groups, search, Infinity) : groups,
    };
  },
  values,
  sentence: (facts) => translate('runScene:rules', values(facts)),
  drawing: async () => (await import('./RunRules.tsx')).RunRules,
};
