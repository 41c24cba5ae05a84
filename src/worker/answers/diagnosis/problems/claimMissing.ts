import { inTemplate, useValue } from '../actions.ts';
import type { Rule } from '../Rule.ts';
import { similarName } from '../similarName.ts';
import { butThereIs, code } from '../wording.ts';

const KIND = 'PersistentVolumeClaim';

export const claimMissing: Rule<'workload'> = {
  id: 'claim-missing',
  of: 'workload',
  find: (w) =>
    (w.spec.volumes ?? []).flatMap(({ persistentVolumeClaim: { claimName: name } = {} }, i) => {
      const other = w.keyOf(KIND, name);
      // A StatefulSet replaces a volume by the claim template of the same name.
      if (name === undefined || w.evidence.get(other) || !w.claims().includes(other)) return [];
      if (!w.wantsPods) return [];
      const meant = similarName(name, w.namesOf(KIND));
      const { en, ko } = butThereIs(meant);
      const field = [...w.field, 'volumes', i, 'persistentVolumeClaim', 'claimName'];
      return {
        field,
        other,
        storage: other,
        identity: other,
        pods: w.pods,
        says: {
          en: `**There is no ${KIND} ${code(name)}${en}`,
          ko: `**${KIND} ${code(name)}[이/가] 없습니다.**${ko}`,
        },
        action: inTemplate(w, useValue(w.key, [field], meant)),
      };
    }),
};
