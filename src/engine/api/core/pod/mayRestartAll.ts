import type { Container } from './containerFields.ts';
import type { PodSpec } from './fields.ts';

function hasRule(c: Container): boolean {
  return c.restartPolicyRules?.some((rule) => rule.action === 'RestartAllContainers') ?? false;
}

/** Whether a container has a rule that restarts all containers. Models: AllContainersCouldRestart */
export function mayRestartAll(spec: PodSpec | undefined): boolean {
  return spec?.containers?.some(hasRule) === true || spec?.initContainers?.some(hasRule) === true;
}
