import { parseKey } from '../../../protocol/keys.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import type { TimeRecording } from '../../../protocol/overTime.ts';
import type { Text } from '../Lesson.ts';
import type { Variant } from './variantOf.ts';

/** Replaces the heading and the caption of a run that measured nothing, which would look like a success. */
export interface RunWarning {
  readonly outcome: Text;
  readonly text: Text;
}

async function hasSubject(
  { subject, pods, replicas, schedule }: TimeRecording,
  order: SendOrder,
): Promise<boolean> {
  if (pods.length > 0 || replicas.length > 0 || schedule) return true;
  const { kind, namespace, name } = parseKey(subject);
  const { objects } = await order({ ask: 'inventory', kinds: [kind] });
  return objects.some(
    ({ metadata }) => metadata?.name === name && (metadata.namespace ?? namespace) === namespace,
  );
}

/** Returns the address of a load whose requests should be in the recording. */
function expectedLoad({ setup, action }: Variant): string | undefined {
  const running = setup.slice(setup.findLastIndex(({ stopLoad }) => stopLoad) + 1);
  return [...running, ...action].findLast(({ load, mayFail }) => load && !mayFail)?.load;
}

/** Resolves to a warning if the subject does not exist, or if a load reached neither it nor its Services. */
export async function runWarning(
  variant: Variant,
  recording: TimeRecording,
  order: SendOrder,
): Promise<RunWarning | undefined> {
  const { subject, pods, services } = recording;
  if (!(await hasSubject(recording, order)))
    return {
      outcome: { en: 'Object not found', ko: '오브젝트 없음' },
      text: {
        en: `**There is nothing to measure.** \`${subject}\` was not found. Check its kind, namespace, and name, and that a step creates it.`,
        ko: `**측정할 대상이 없습니다.** \`${subject}\` 오브젝트를 찾지 못했습니다. 종류, 네임스페이스, 이름이 맞는지와 이를 만드는 단계가 있는지 확인하세요.`,
      },
    };
  const load = expectedLoad(variant);
  if (!load || [...pods, ...services].some(({ requests }) => requests.total > 0)) return undefined;
  return {
    outcome: { en: 'No requests arrived', ko: '도착한 요청 없음' },
    text: {
      en: `**No requests reached these Pods.** Check the URL \`${load}\` and the Service’s selector.`,
      ko: `**Pod에 도착한 요청이 없습니다.** \`${load}\` 주소와 Service의 셀렉터를 확인하세요.`,
    },
  };
}
