import { HOST_VARIABLE } from '../../../engine/addons/ebpfagent/AgentStart.ts';
import { API_SERVICE_IP } from '../../../engine/api/kubeconfig/clusterEndpoint.ts';
import type { ProgramFailure } from '../../../engine/startup/ProgramFailure.ts';
import type { Worded } from '../../../protocol/problems.ts';
import type { Symptom } from '../../../protocol/rows.ts';
import { code } from '../diagnosis/wording.ts';

const STATES: Readonly<Record<Symptom['kind'], Worded>> = {
  crashing: { en: 'keeps exiting', ko: '계속 종료됩니다' },
  notStarted: { en: 'cannot start', ko: '시작하지 못합니다' },
  crippled: { en: 'is running but not working', ko: '실행 중이지만 동작하지 않습니다' },
  noRuntime: { en: 'has no container runtime', ko: '컨테이너 런타임에 연결하지 못합니다' },
};

const NEEDS_OWN_ADDRESS = {
  en: `It needs the API server’s own address in ${code(HOST_VARIABLE)}, because nothing serves ${code(API_SERVICE_IP)} until it has written the maps.`,
  ko: `맵을 쓰기 전에는 ${code(API_SERVICE_IP)} 주소가 동작하지 않으므로 ${code(HOST_VARIABLE)}에 API 서버의 실제 주소가 필요합니다.`,
};

/** Returns whether the eBPF agent dials the Service `kubernetes`, which only it could serve. */
export function needsOwnAddress({ setting, value }: ProgramFailure): boolean {
  return setting === HOST_VARIABLE && value?.split(':')[0] === API_SERVICE_IP;
}

function aboutSetting({ kind, setting, log }: ProgramFailure): Worded {
  if (!setting) return { en: 'Its configuration is invalid.', ko: '설정이 올바르지 않습니다.' };
  const name = code(setting);
  if (kind === 'flag' && /unknown|not defined/i.test(log))
    return {
      en: `${name} is not a valid setting.`,
      ko: `${name}[은/는] 존재하지 않는 설정입니다.`,
    };
  return { en: `${name} is set incorrectly.`, ko: `${name} 설정이 잘못되었습니다.` };
}

function aboutFile({ value, log }: ProgramFailure): Worded {
  if (log.includes('network not ready'))
    return { en: 'The node has no CNI configuration.', ko: '노드에 CNI 설정 파일이 없습니다.' };
  if (!value)
    return { en: 'A file is missing or invalid.', ko: '파일이 없거나 올바르지 않습니다.' };
  return { en: `It cannot read ${code(value)}.`, ko: `${code(value)} 파일을 읽지 못합니다.` };
}

function aboutCertificate({ setting, log }: ProgramFailure): Worded {
  const [en, ko] = setting
    ? [`. Check ${code(setting)}`, ` ${code(setting)} 설정을 확인하세요.`]
    : [];
  if (log.includes('expired'))
    return { en: 'A certificate has expired.', ko: '인증서가 만료되었습니다.' };
  return { en: `A certificate was rejected${en ?? ''}.`, ko: `인증서가 거부됩니다.${ko ?? ''}` };
}

function causeOf(failure: ProgramFailure): Worded {
  const value = failure.value ? `${code(failure.value)} ` : '';
  switch (failure.kind) {
    case 'image':
      return { en: `The image ${value}is not usable.`, ko: `${value}이미지를 쓸 수 없습니다.` };
    case 'binary':
      return { en: `The program ${value}does not exist.`, ko: `${value}실행 파일이 없습니다.` };
    case 'file':
      return aboutFile(failure);
    case 'mount':
      return {
        en: `The path ${value}is not mounted in its container.`,
        ko: `${value}경로가 컨테이너에 마운트되지 않습니다.`,
      };
    case 'address':
      if (needsOwnAddress(failure)) return NEEDS_OWN_ADDRESS;
      return { en: `The address ${value}is wrong.`, ko: `${value}주소가 잘못되었습니다.` };
    case 'certificate':
      return aboutCertificate(failure);
    case 'rights':
      return {
        en: 'It lacks the API permissions that it needs.',
        ko: 'API에 대한 권한이 없습니다.',
      };
    case 'probe':
      return { en: 'Its probe is failing.', ko: '프로브가 실패합니다.' };
    default:
      return aboutSetting(failure);
  }
}

/** Returns the name of one machine, or the number of several. */
export function onNodes(machines: readonly string[]): Worded {
  const n = machines.length;
  return n > 1 ? { en: `${n} nodes`, ko: `노드 ${n}개` } : { en: machines[0]!, ko: machines[0]! };
}

/** Returns a sentence about a program on some machines, with a bold lead. */
export function aboutProgram(
  program: string,
  machines: readonly string[],
  state: Worded,
  rest: Worded,
): Worded {
  const { en, ko } = onNodes(machines);
  return {
    en: `**${program} on ${en} ${state.en}.** ${rest.en}`,
    ko: `**${ko}의 ${program}[이/가] ${state.ko}.** ${rest.ko}`,
  };
}

/** Returns the sentence for a failure's symptom and cause. */
export function aboutFailure(
  failure: ProgramFailure,
  symptom: Symptom,
  machines: readonly string[],
): Worded {
  return aboutProgram(failure.program, machines, STATES[symptom.kind], causeOf(failure));
}
