import { GATEWAY_CLASS, GATEWAY_CONTROLLER } from '../../../../engine/api/gateway/fields.ts';
import { useValue } from '../actions.ts';
import type { Action, Rule } from '../Rule.ts';
import { code } from '../wording.ts';
import { hasController } from '../../gateway/reportedStatus.ts';
import { writtenAt } from '../times.ts';

/** The time that the controller of a real cluster has to write a status. */
const ANSWER_S = 30;

const INSTALL: Action = {
  button: { en: 'Install one', ko: '설치하기' },
  remedy: { do: 'install', addon: 'gateway' },
};

export const gatewayNoController: Rule<'gateway'> = {
  id: 'gateway-no-controller',
  of: 'gateway',
  find({ checked, object, objects, key, evidence }) {
    if (checked || (evidence.isReal && hasController(object))) return [];
    const own = objects.gatewayClass(object.spec.gatewayClassName);
    const mayCome = evidence.isReal && (evidence.hides('GatewayClass') || hasController(own ?? {}));
    if (mayCome && !evidence.hasPassed(writtenAt(object), ANSWER_S)) return [];
    const field = ['spec', 'gatewayClassName'];
    const [name, ours] = [code(object.spec.gatewayClassName), code(GATEWAY_CLASS)];
    const hasOurs = objects.gatewayClass(GATEWAY_CLASS)?.spec.controllerName === GATEWAY_CONTROLLER;
    const says = {
      en: `**No controller handles the class ${name}${hasOurs ? `.** The installed controller handles ${ours}.` : '.**'}`,
      ko: `${name} 클래스를 처리할 **컨트롤러가 없습니다.**${hasOurs ? ` ${ours} 클래스에는 있습니다.` : ''}`,
    };
    return [{ field, says, action: hasOurs ? useValue(key, [field], GATEWAY_CLASS) : INSTALL }];
  },
};
