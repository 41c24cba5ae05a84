import { CONTROL_PLANE_TARGET, zoneOfTarget } from '../../../engine/api/machines.ts';

/** Returns the words for switching a machine, `zone=NAME` or the control plane on or off. */
export function powerText(target: string, isOn: boolean) {
  const to = isOn ? 'on' : 'off';
  const text =
    target === CONTROL_PLANE_TARGET
      ? (`canvas:power.controlPlane.${to}` as const)
      : (`canvas:power.machines.${to}` as const);
  return { text, params: { name: zoneOfTarget(target) ?? target } };
}
