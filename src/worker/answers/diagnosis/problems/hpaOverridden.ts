import { showObject } from '../actions.ts';
import { isRepeating, writerOf } from '../repeatedWrites.ts';
import type { Rule } from '../Rule.ts';
import { kubectlFor } from '../symptomOf.ts';

/** Seconds of silence after which the other writer has given up, beyond its own pauses. */
const SILENT_S = 5;

/** A controller of the user keeps replacing the number of replicas that an autoscaler sets. */
export const hpaOverridden: Rule<'autoscaler'> = {
  id: 'hpa-overridden',
  of: 'autoscaler',
  tone: 'amber',
  find(hpa) {
    const { evidence } = hpa;
    const { kind = '', name = '' } = hpa.object.spec?.scaleTargetRef ?? {};
    const object = hpa.keyOf(kind, name);
    // A write to the `scale` subresource returns a Scale, whatever the workload's kind is.
    const keys = [object, hpa.keyOf('Scale', name)];
    const undone = evidence
      .ask('undone scalings', ({ writes }) => writes.undoneScalings())
      ?.find((each) => keys.includes(each.object) && isRepeating(evidence, each, SILENT_S));
    if (!undone) return [];
    const { scaled, written } = undone;
    // Three writes from the terminal may have been typed by hand.
    const who = undone.caller ? writerOf(undone) : { en: 'your commands', ko: '내가 실행한 명령' };
    const says = {
      en: `**The HPA and ${who.en} both set the \`replicas\` of ${name}.** Whenever the HPA scales it to ${scaled}, it is set back to ${written}. Leave \`replicas\` to the HPA.`,
      ko: `**HPA와 ${who.ko}[이/가] ${name}의 \`replicas\`를 번갈아 바꾸고 있습니다.** HPA가 ${scaled}개로 조정할 때마다 ${written}개로 되돌아갑니다. \`replicas\`는 HPA에만 맡기세요.`,
    };
    return [
      {
        object,
        field: ['spec', 'replicas'],
        at: object,
        other: hpa.key,
        says,
        symptom: kubectlFor(object, 'get events --field-selector reason=ScalingReplicaSet'),
        action: showObject(hpa.key),
        breaks: [],
      },
    ];
  },
};
