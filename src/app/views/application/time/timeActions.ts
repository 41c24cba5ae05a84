import { parseKey } from '../../../../protocol/keys.ts';
import { automation } from '../../../base/session/automation.ts';
import { director } from '../../../base/stores/Director.ts';
import { failureText } from '../../traffic/failureText.ts';

/** Runs `kubectl rollout restart`, and then the clock. Resolves to an error, or ''. */
export function deployAgain(workload: string): Promise<string> {
  const { kind, namespace, name } = parseKey(workload);
  const line = `kubectl rollout restart ${kind.toLowerCase()}/${name} -n ${namespace}`;
  return automation.kubectl(line).then(({ exitCode, stderr }) => {
    if (exitCode !== 0) return stderr;
    director.play();
    return '';
  }, failureText);
}
