import { setField } from '../actions.ts';
import type { Action } from '../Rule.ts';

/** Returns the button that makes a Deployment stop its old Pod before it starts the new one. */
export function useRecreate(deployment: string): Action {
  const button = { en: 'Set strategy to Recreate', ko: 'strategy를 Recreate로 바꾸기' };
  const caveat = {
    en: 'The app is then down during each update.',
    ko: '업데이트할 때마다 서비스가 잠시 중단됩니다.',
  };
  return { ...setField(button, deployment, ['spec', 'strategy'], { type: 'Recreate' }), caveat };
}
