import { parseKey } from '../../../../protocol/keys.ts';
import { showObject } from '../actions.ts';
import { isRepeating, writerOf } from '../repeatedWrites.ts';
import type { Rule } from '../Rule.ts';
import { kubectlFor, kubectlName } from '../symptomOf.ts';
import { code, plain } from '../wording.ts';

/** Seconds of silence after which a loop has ended, beyond its own pauses. */
const SILENT_S = 1;

/**
 * Each write of a controller wakes it for the next one. Its subject is the Namespace, because rules
 * read no custom resources, and a script in the terminal is no object.
 */
export const controllerLoops: Rule<'namespace'> = {
  id: 'controller-loops',
  of: 'namespace',
  tone: 'amber',
  find({ evidence, name: home }) {
    const loops = evidence.ask('loops', ({ writes }) => writes.loops()) ?? [];
    return loops.flatMap((loop) => {
      const { object, caller } = loop;
      const { kind, namespace, name } = parseKey(object);
      if ((namespace || 'default') !== home || !isRepeating(evidence, loop, SILENT_S)) return [];
      const [who, what, field] = [writerOf(loop), `${kind} ${plain(name)}`, code(loop.field)];
      return {
        object,
        field: [],
        at: caller?.workload ?? object,
        identity: caller?.workload ?? '',
        says: {
          en: `**An endless loop:** ${who.en} reacts to its own writes. It changes ${field} of ${what} every time, and its own watch reports that change. Write only values that stay the same while nothing else changes.`,
          ko: `**${who.ko}[이/가] 자신이 쓴 변경에 반응해 끝없이 다시 씁니다.** ${what}의 ${field} 값을 매번 바꾸고, 그 변경을 자기 watch로 다시 받기 때문입니다. 달라진 것이 없으면 같은 값을 쓰도록 고치세요.`,
        },
        symptom: kubectlFor(object, `get ${kubectlName(object)} --watch`),
        action: showObject(object),
        breaks: [],
      };
    });
  },
};
